package sandbox

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
)

// debugged judges a tallyNode that starts its sum at 1, with further edits.
func debugged(t *testing.T, edits ...string) []Verdict {
	t.Helper()
	w := workshop(t)
	edits = append(edits, "sum := 0", "sum := 1")
	wasm, err := w.Build(t.Context(), Source{Code: []byte(edited(t, edits)), Roles: tally.Roles, Debug: true})
	if err != nil {
		t.Fatal(err)
	}
	verdicts, err := Judge(t.Context(), Job{Exercise: tally, WASM: wasm, Compiled: w.Compiled(), Draw: true, Debug: true, EventTime: eventTime / 4})
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range verdicts {
		if v.Happened != "A wrong sum was output." || v.Drawing["image/svg+xml"] == "" {
			t.Fatalf("%s: %s", v.Name, v.Message)
		}
	}
	return verdicts
}

func TestDebugShowsTheGuestsState(t *testing.T) {
	sample.Slow(t)
	verdicts := debugged(t, "type Node struct{", "type Node struct{ list []Mine;",
		"	if len(n.heard) == 3 {", `println("heard\x1b", len(n.heard)); env.Disk().Put("mine", []Mine{{7}}); if len(n.heard) == 3 {`)
	recording := verdicts[0].Drawing[live.ClusterMIME]
	for _, want := range []string{`"name":"heard"`, "{n0: 0, n1: 1, n2: 2}", "Mine{Number: 2}", `"name":"mine"`, "[{Number: 7}]", "heard· 3"} {
		if !strings.Contains(recording, want) {
			t.Errorf("the recording lacks %s: %.3000s", want, recording)
		}
	}
	if !strings.HasSuffix(verdicts[0].Printed, "heard· 3") || verdicts[1].Drawing[live.ClusterMIME] != "" {
		t.Errorf("the first check printed %q, or the second was recorded as well", verdicts[0].Printed)
	}
}

// Only describing calls String, so this guest loops only after it has been judged.
func TestDebugChangesNoVerdict(t *testing.T) {
	sample.Slow(t)
	debugged(t, "type Node struct{", "type mood int\nfunc (mood) String() string { for {} }\ntype Node struct{ mood mood;")
}

// Most of grading a class is compiling submissions, so they must not link the debugger,
// or what the variables of its packages need.
func TestOrdinaryBuildsLinkNoDebugger(t *testing.T) {
	const election = "github.com/faultline-go/faultline/pkg/exercise/raftelection"
	w := workshop(t)
	if err := w.Warm(t.Context(), election); err != nil {
		t.Fatal(err)
	}
	wasm, err := w.Build(t.Context(), Source{Code: []byte(tallyNode), Roles: tally.Roles, Package: election})
	if err != nil {
		t.Fatal(err)
	}
	names := functionNames(wasm)
	if len(names) == 0 {
		t.Fatal("the program names no functions")
	}
	for _, name := range names {
		if strings.Contains(name, "internal_cluster") || strings.HasPrefix(name, "html.") || strings.HasPrefix(name, "log.") || strings.Contains(name, "json.Unmarshal") {
			t.Errorf("a build for grading links %s", name)
		}
	}
}

func TestDescriptionsAreBounded(t *testing.T) {
	row := func(to []byte, parent int64) []byte {
		return guest.AppendText(guest.AppendText(guest.AppendNumber(to, parent), "a\nb"), strings.Repeat("x", 1000))
	}
	start := func() []byte { return guest.AppendText(nil, "") }
	many := start()
	for range 2 * describedRows {
		many = row(many, -1)
	}
	if _, rows, _ := readDescription(many); len(rows) != describedRows || rows[0].Name != "a·b" || len(rows[0].Text) > describedText+len("…") {
		t.Errorf("%d rows, the first %v", len(rows), rows[:min(len(rows), 1)])
	}
	for name, packed := range map[string][]byte{"its own parent": row(start(), 0), "a negative parent": row(start(), -2), "cut off": many[:20]} {
		if _, _, ok := readDescription(packed); ok {
			t.Errorf("a row with %s is accepted", name)
		}
	}
}
