package nb

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

type attacker struct{}

func (attacker) Start(env sim.Env)            { sim.Broadcast(env, "attack") }
func (attacker) Receive(sim.Env, sim.ID, any) {}
func (attacker) Timer(sim.Env, string)        {}

func TestClusterUsesTheChosenColors(t *testing.T) {
	specWith := func(colour string) (cluster.Spec, error) {
		return clusterSpec(sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return attacker{} }, []ClusterOptions{{
			Kind: func(message any) string { return message.(string) }, Colors: map[string]string{"attack": colour},
		}})
	}
	spec, err := specWith("orange")
	if err != nil {
		t.Fatal(err)
	}
	if kinds := spec.Answer(cluster.Question{}).Recording.Kinds; len(kinds) != 1 || kinds[0].Colour != "orange" {
		t.Errorf("the kinds are %v, want one in orange", kinds)
	}
	if _, err := specWith("ornage"); err == nil || !strings.Contains(err.Error(), "orange") {
		t.Errorf("a misspelled colour gives the error %v, want a list of the colours", err)
	}
}
