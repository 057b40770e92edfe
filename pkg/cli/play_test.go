package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// typing calls the command line with an input.
func typing(input string, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	root := newRoot()
	root.SetIn(strings.NewReader(input))
	code = execute(root, args, &out, &errs)
	return code, out.String(), errs.String()
}

// TestPlayAndReplay wins a game from a pipe, and replays it: as it was, drawn,
// and without the crash.
func TestPlayAndReplay(t *testing.T) {
	dir := t.TempDir()
	saved, drawn := filepath.Join(dir, "Game.json"), filepath.Join(dir, "Game.svg")
	moves := "\n3\n5\ncrash n0\nrestart n0\nwait\n8 10\nwait\nwait\n15 16 11 17 22 19 24\nsave " + saved + "\ndraw " + drawn + "\ndraw game.pdf\n1"
	code, out, errs := typing(moves, "play", "raft/vote-not-persisted")
	for _, want := range []string{"You control the network", "This version of the protocol has a bug. A server that crashes forgets whom it\nvoted for",
		"> 8 10\n", "Agreement is broken: n2 delivered y? as entry 2, but n1 had delivered x=1001.\n", "Cannot tell the format from the name game.pdf", "> 1\n  n0 hears"} {
		if code != 0 || errs != "" || !strings.Contains(out, want) {
			t.Fatalf("exit %d, %s, no %q in\n%s", code, errs, want, out)
		}
	}
	if svg, err := os.ReadFile(drawn); err != nil || !strings.Contains(string(svg), "raft/vote-not-persisted, seed 1") {
		t.Errorf("%v: %.200s", err, svg)
	}
	out = mustCall(t, "replay", saved)
	if !strings.Contains(out, "play raft/vote-not-persisted: the same run as when it was saved") || !strings.Contains(out, "agreement: violated") {
		t.Error(out)
	}
	if code, out, errs := typing("1", "play", saved); code != 0 || !strings.Contains(out, "n2  leader    1 no-op  2 y?") {
		t.Errorf("exit %d, %s: the game does not go on:\n%s", code, errs, out)
	}
	if out := mustCall(t, "replay", saved, "--out", drawn); !strings.Contains(out, "the same run") {
		t.Error(out)
	}
	if code, out, errs := call("replay", saved, "--format", "text"); code != 0 || !strings.Contains(out, "output Elected{Term:1}") || !strings.Contains(errs, "the same run") {
		t.Errorf("exit %d, %s\n%s", code, errs, out)
	}
	data, err := os.ReadFile(saved)
	if err != nil {
		t.Fatal(err)
	}
	edited := strings.ReplaceAll(string(data), `"Kind":"crash"`, `"Kind":"heal"`)
	edited = strings.ReplaceAll(edited, `"Kind":"restart"`, `"Kind":"heal"`)
	if err := os.WriteFile(saved, []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, out, _ := call("replay", saved); code != 1 || !strings.Contains(out, "not the run that was saved") || !strings.Contains(out, "agreement: holds") {
		t.Errorf("exit %d: %s", code, out)
	}
}

func TestZooSavesForReplay(t *testing.T) {
	file := filepath.Join(t.TempDir(), "run.json")
	mustCall(t, "zoo", "chain/no-lease", "--save", file)
	if out := mustCall(t, "replay", file); !strings.Contains(out, "zoo chain/no-lease: the same run") || !strings.Contains(out, "linearizability: violated") {
		t.Error(out)
	}
}

func TestPlayAndReplayMisuseIsOneSentence(t *testing.T) {
	broken := filepath.Join(t.TempDir(), "broken.json")
	if err := os.WriteFile(broken, []byte("{\n\"Run\": \"play raft\",\n}"), 0o600); err != nil {
		t.Fatal(err)
	}
	for args, want := range map[string]string{
		"play":                          "play needs one protocol: choose from",
		"play raft paxos":               "play needs one protocol",
		"play nakamoto":                 "nakamoto cannot be played",
		"replay":                        "replay needs one file",
		"replay " + broken:              "broken.json: line 3 is not valid JSON",
		"replay absent.json":            "cannot read the run: open absent.json",
		"replay " + broken + " --steps": "--steps says how the run is shown",
		"zoo half-quorum --save /no/x":  "cannot write /no/x",
		"zoo --save x.json":             "--save shows the run of one mutant",
	} {
		code, out, errs := typing("", strings.Fields(args)...)
		if code != 2 || out != "" || !strings.Contains(errs, want) || strings.Count(errs, "\n") != 1 {
			t.Errorf("faultline %s: exit %d, stdout %q, stderr %q; want one sentence with %q", args, code, out, errs, want)
		}
	}
}

// A file that somebody has sent reaches neither the terminal as escape sequences, nor the shell unquoted.
func TestTextsOfASavedRunAreHarmless(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run (1).json")
	const run = `{"Run": "notebook", "End": "0s", "Title": "a\u001b[2Jb", "Schedule": {}, "Trace": [{"Trace": 1, "Count": 1, "Names": ["n\u001b]0;x\u0007"], "Servers": 1}, {"Step": 1, "At": "0s", "Local": "0s", "Kind": "start", "Node": 0}]}`
	if err := os.WriteFile(path, []byte(run), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args []string
		says string
	}{
		{[]string{"replay", path}, "a·[2Jb"},
		{[]string{"replay", path}, " replay '" + path + "' --out"},
		{[]string{"replay", path, "--format", "text"}, "n·]0;x·"},
		{[]string{"play", path}, " replay '" + path + "'`"},
		{[]string{"replay", path + "\x1b[2J"}, "·[2J"},
	} {
		var said strings.Builder
		if Main(c.args, &said, &said); !strings.Contains(said.String(), c.says) || strings.ContainsAny(said.String(), "\x1b\a") {
			t.Errorf("%q should say %q, and says %q", c.args, c.says, said.String())
		}
	}
}
