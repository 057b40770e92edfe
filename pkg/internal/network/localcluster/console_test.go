package localcluster

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/internal/network/verbs"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func session(t *testing.T, s Settings, input string, want ...string) {
	t.Helper()
	var out strings.Builder
	if err := Console(t.Context(), s, newNode, []any{consensus.Request{}, consensus.Put{}}, strings.NewReader(input), &out); err != nil {
		out.WriteString(err.Error())
	}
	for _, text := range want {
		if !strings.Contains(out.String(), text) {
			t.Errorf("%q is missing from:\n%s", text, &out)
		}
	}
}

func TestAClusterContinuesFromItsFolder(t *testing.T) {
	sample.Slow(t)
	s := Settings{Nodes: 1, Dir: t.TempDir()}
	session(t, s, "wait leader\r\nsend n0 Request{1, Put{\"x\", 5}}\nwait Reply\nkill 1\nfly\nput x\npartition 0|0\nKILL 0\nstatus\nsend 0 Put{}",
		"n0 status: leader", "n0 output: Reply{Op:1", `"1" is not a process`, `no command "fly"`, "as in: put x 5", "only one group",
		"n0 exited", "n0  not running", "error: n0 is not running")
	session(t, s, "wait leader\nadd x 2\n", "add x: Value{Value:7}")
	s.Nodes = 2
	session(t, s, "", "belongs to a cluster with --nodes 1")
}

// PBFT ignores every message whose signature does not verify.
func TestSignaturesWorkBetweenProcesses(t *testing.T) {
	t.Setenv(nodeVariable, "pbft")
	session(t, Settings{Nodes: 4}, "send all Request{1, Put{\"x\", 5}}\nwait n3 output: Reply", "n3 output: Reply{Op:1")
}

func TestBadSettingsAreRefused(t *testing.T) {
	for text, s := range map[string]Settings{
		"at least one server":     {},
		"at most 64":              {Nodes: 65},
		"give one for each":       {Nodes: 2, Addresses: "127.0.0.1:1"},
		"needs a host and a port": {Nodes: 1, Addresses: ":7000"},
		"--only needs":            {Nodes: 1, Only: "0"},
	} {
		session(t, s, "", text)
	}
}

func TestAMistypedCommandGetsASuggestion(t *testing.T) {
	c := &console{extra: verbs.Commands{Verbs: []string{"chain"}}}
	for typed, want := range map[string]string{"chian": "mean chain?)", "stauts": "mean status?)", "xylophone": "for a list"} {
		if err := c.execute(typed, ""); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s gives %v, want an error that ends with %q", typed, err, want)
		}
	}
}

func TestLiterals(t *testing.T) {
	type wait struct{ For time.Duration }
	examples := []any{consensus.Request{}, consensus.Put{}, raft.Reconfigure{}, raft.Entry{}, consensus.Entry{}, sim.ID(0), wait{}}
	for text, want := range map[string]any{
		`Request{Op: 1, Command: put{key: "x", Value: -5}}`: consensus.Request{Op: 1, Command: consensus.Put{Key: "x", Value: -5}},
		`Reconfigure{[]sim.ID{0, 2}}`:                       raft.Reconfigure{Servers: []sim.ID{0, 2}},
		`raft.Entry{1, 2}`:                                  raft.Entry{Term: 1, Command: 2},
		`ID(3)`:                                             sim.ID(3),
		`wait{"2s"}`:                                        wait{2 * time.Second},
	} {
		if got, err := parseMessage(text, examples); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s gives %#v, %v", text, got, err)
		}
	}
	for text, want := range map[string]string{
		`Entry{}`: "ambiguous", `Get{}`: "no message type Get", `Put{Kee: 1}`: "no field Kee", `Put{Key: x}`: "not a value of type string",
		`Request{Op: -1}`: "not a value of type uint64", `Put{"x", 1, 2}`: "does not fit", `Put{`: "not a Go literal", `Put`: "needs a value",
	} {
		if _, err := parseMessage(text, examples); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s gives %v, want an error with %q", text, err, want)
		}
	}
}
