package generals

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts fights the battles in testdata:
//
//	om m=1 generals=4 order=attack traitors=3
//	0 3 > 1 retreat
//
// The lines are what the traitors say: along which path an order came to whom;
// the last on the path says so. For sm and ds the path are those who sign.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			b := scripted(t, d)
			trace, err := b.Trace()
			if err != nil {
				t.Fatal(err)
			}
			o, err := b.Run()
			if err != nil {
				t.Fatal(err)
			}
			return told(trace) + fmt.Sprintf("%v\n%v\n", o.Agreement(), o.Obedience())
		})
	})
}

func scripted(t *testing.T, d *datadriven.TestData) Battle {
	var m int
	var traitors, order string
	b := Battle{}
	d.ScanArgs(t, "m", &m)
	d.ScanArgs(t, "generals", &b.Generals)
	if d.HasArg("order") {
		d.ScanArgs(t, "order", &order)
	}
	if d.HasArg("traitors") {
		d.ScanArgs(t, "traitors", &traitors)
	}
	b.Order = Order(order)
	b.Traitors = numbers(t, strings.ReplaceAll(traitors, ",", " "))
	b.Protocol = map[string]func(int) Protocol{"om": Oral, "sm": Signed, "ds": DolevStrong}[d.Cmd](m)
	var words Words
	var leaks Leaks
	for line := range strings.Lines(d.Input) {
		path, to, _ := strings.Cut(strings.TrimSpace(line), " > ")
		hearer, said, _ := strings.Cut(to, " ")
		by := numbers(t, path)
		words = append(words, Word{len(by) - 1, by[len(by)-1], numbers(t, hearer)[0], Hearsay{by, Order(said)}})
		leaks = append(leaks, Leak{Order: Order(said), Signers: by, To: numbers(t, hearer)[0]})
	}
	if b.Treason = leaks; d.Cmd == "om" {
		b.Treason = words
	}
	return b
}

func numbers(t *testing.T, text string) (ids []sim.ID) {
	for _, word := range strings.Fields(text) {
		id, err := strconv.Atoi(word)
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, sim.ID(id))
	}
	return ids
}

// told is a line for each message, and for what each general does.
func told(trace *sim.Trace) string {
	text := ""
	for _, e := range trace.Events {
		switch e.Kind {
		case sim.EventDeliver:
			label := Label(e.Value)
			if r, ok := e.Value.(Hearsay); ok {
				label = inWords(r)
			}
			text += fmt.Sprintf("round %d: %s to %s: %s\n", e.At/Round+1, trace.Names[e.Peer], trace.Names[e.Node], label)
		case sim.EventOutput:
			text += fmt.Sprintf("%s: %s\n", trace.Names[e.Node], Label(e.Value))
		}
	}
	return text
}
