package jupyter

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestWhatOnlyTheLabDoes holds the cheap cases of TestBesideStockGoNB, and the parts of
// Jupyter's protocol that the web version's kernel leaves to JupyterLite.
func TestWhatOnlyTheLabDoes(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	s := newSession(t, readyHome(t))
	want := func(a sessionAnswer, status, text string) {
		t.Helper()
		if a.Status != status || !strings.Contains(a.Text, text) {
			t.Errorf("%s, %q; want %s, %q", a.Status, a.Text, status, text)
		}
	}
	with := func(field, value, code string) sessionAnswer {
		return s.request(map[string]string{"do": "execute", "code": code, field: value})
	}

	s.ask("execute", "func TestQuorum(t *testing.T) { t.Fatal() }")
	want(s.ask("exchange", `shell history_request {"hist_access_type": "tail", "n": 1}`), "ok", `[[1, 1, "func TestQuorum`)
	want(s.ask("exchange", `shell history_request {"hist_access_type": "search", "pattern": "*nothing*"}`), "ok", `"history": []`)
	want(s.ask("exchange", "control kernel_info_request {}"), "ok", "gonb")
	want(s.ask("exchange", "control interrupt_request {}"), "ok", "")

	want(s.ask("execute", "%test -test.run=TestQuorum"), "error", "--- FAIL: TestQuorum")
	want(s.ask("execute", "%env A b\r\n%%\r\nprintln(`1\r\n2`)\r\n"), "ok", "Set: A=\"b\"\n1\n2\n")
	want(s.ask("execute", "%%script"), "error", "%help")
	if help := strings.Join(s.ask("execute", "%help").Displays, ""); !strings.Contains(help, "`%%script PROGRAM`") || strings.Contains(help, "memorized") {
		t.Errorf("%%help shows %q", help)
	}
	want(s.ask("execute", strings.Repeat("%track .\n%untrack .\n", 200)+"!echo alive"), "ok", "alive")
	want(s.ask("execute", "import \"github.com/mattn/go-isatty\"\n%%\nprintln(isatty.IsTerminal(1))"), "ok", "false")

	const asks = "%%\ngonbui.RequestInput(\"n?\", false)\nvar n int\n_, err := fmt.Scan(&n)\nfmt.Println(n, err)"
	want(with("typed", "5", asks), "ok", "5 <nil>")
	want(s.ask("execute", asks), "ok", "0 EOF")
	want(with("typed", "yes", "%with_inputs\n!read answer; echo \"got $answer\""), "ok", "got yes")
	want(s.ask("execute", "%with_inputs\n!read answer"), "error", "does not accept requests for input")

	with("cell", "live", "%%\nfmt.Println(11 * nb.Slider(\"n\", 1, 9, 3))")
	for request, reply := range map[string]string{
		`{"cell": "live", "values": {"n": "7"}}`: `77`, `{"cell": "other"}`: "missing", `{"cell": `: "cannot read the request",
	} {
		if a := s.ask("execute", "%faultline_repeat "+request); a.Status != "ok" || len(a.Displays) != 1 || !strings.Contains(a.Displays[0], reply) {
			t.Errorf("the command with %s gives %s and %q, want %q", request, a.Status, a.Displays, reply)
		}
	}

	for _, date := range []string{"%Y-%m-%dT%H:%M:%S.%f", "%Y-%m-%dT%H:%M:%S.%f+0000", "%Y-%m-%dT%H:%M:%SZ", "today"} {
		want(with("date", date, "%%\noops()"), "error", "oops")
		want(with("date", date, "type fine int"), "ok", "")
	}
}

func TestBusyAndIdleSurroundEveryRequest(t *testing.T) {
	t.Parallel()
	s := newSession(t, readyHome(t))
	const both = "request busy, request idle"
	want := func(request, cell, statuses string) {
		t.Helper()
		if got := s.request(map[string]string{"do": "statuses", "code": request, "during": cell}).Text; got != statuses {
			t.Errorf("%s gives the statuses %q, want %q", request, got, statuses)
		}
	}
	for _, request := range []string{
		"shell is_complete_request", "shell comm_info_request", "shell comm_open", "shell comm_msg", "control kernel_info_request",
	} {
		want(request, "", both)
		want(request, "!echo begun; sleep 600", both+", cell busy")
	}
	for _, request := range []string{
		"shell kernel_info_request", "shell history_request", "shell complete_request", "shell inspect_request", "shell execute_request",
		"shell comm_close", "shell unknown_request", "control interrupt_request",
	} {
		want(request, "", both)
	}
}
