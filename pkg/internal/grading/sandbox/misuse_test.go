package sandbox

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
	"github.com/faultline-go/faultline/pkg/sim"
)

// misuser is a proxy without a guest, which reports a misuse as soon as it starts.
type misuser struct{ *proxy }

func (m misuser) Start(env sim.Env) {
	m.misused(env, happening{kind: guest.EventReceive, from: 1, what: "Ack"}, "called Choose(0)")
}

func TestAMisuseNamesProcessesAsTheDiagramDoes(t *testing.T) {
	nodes := exercise.Nodes{"Server": func() sim.Node { return misuser{&proxy{role: "Server"}} }}
	config := sim.Config{Nodes: 2, Names: []string{"S1", "S2"}, Record: sim.Everything}
	c := exercise.Check{Runs: 1, Run: func(s exercise.Submission, _ uint64, _ bool) exercise.Outcome {
		trial := exercise.NewTrial(config, s.Nodes, func(sim.ID) string { return "Server" })
		trial.Run(time.Second)
		return *trial.Broken()
	}}
	const want = "While handling a message (Ack) from S2, S1 (Server) called Choose(0)."
	if got := c.Judge(exercise.Submission{Nodes: nodes}, exercise.Options{}).Happened; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
