package chart

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestASparsePictureHasALayoutForPhones(t *testing.T) {
	title := "A title that needs three lines on a phone, although two lines are more than enough for it on a laptop"
	wide := Bars(Spec{Title: title}, Bar{Name: "Raft", Value: 3}, Bar{Name: "PBFT", Value: 5})
	narrow := wide.narrowed()
	if narrow == nil || pixels(narrow.width) != phoneWidth {
		t.Fatalf("the narrow layout is %v", narrow)
	}
	svg, _ := narrow.SVG()
	_, drawn, _ := strings.Cut(string(svg), "</desc>")
	for word := range strings.FieldsSeq(title + " Raft PBFT") {
		if !strings.Contains(drawn, word) {
			t.Errorf("it lacks %q", word)
		}
	}
	if narrow.narrowed() != nil {
		t.Error("a picture that fits a phone has a second layout")
	}
}

func TestADiagramOfBroadcastsHasALayoutForPhones(t *testing.T) {
	s := newStory("Ann", "A1", "A2", "A3")
	for i, text := range []string{"Prepare 1", "Promise 1 (nothing)", "Accept 1 red", "Accepted 1"} {
		at := time.Duration(i) * 10 * ms
		var sent []sim.MessageName
		for id := range sim.ID(3) {
			ends := [2]sim.ID{0, id + 1}
			sent = append(sent, s.send(at, ends[i%2], ends[1-i%2], text))
		}
		for _, m := range sent {
			s.deliver(at+10*ms, m, 1, text)
		}
	}
	s.add(40*ms, sim.Event{Kind: sim.EventOutput, Value: "Chosen red"})
	narrow := SpaceTime(&s.Trace, View{Label: func(value any) string { return value.(string) }}).narrowed()
	if narrow == nil {
		t.Fatal("it has none")
	}
	for _, word := range []string{"Prepare", "(nothing)", "Accept", "Accepted", "Chosen"} {
		if narrow.lettering().words[word] == 0 {
			t.Errorf("it lacks %q", word)
		}
	}
}

func TestAPictureThatWouldSayLessHasNoLayoutForPhones(t *testing.T) {
	long := Bar{Name: strings.Repeat("long", 16), Value: 1}
	values := []float64{1, 2, 3}
	changed := CDF(Spec{}, Sample{Values: values})
	values[2] = 30
	var chain []Block
	for i := range 16 {
		chain = append(chain, Block{ID: fmt.Sprint(i + 1), Parent: fmt.Sprint(i)})
	}
	chain[0].Parent = ""
	for name, p := range map[string]*Picture{
		"blocks are folded":     ForkTree(Spec{}, Forks{Blocks: chain}),
		"a label is lost":       Bars(Spec{}, long),
		"arrows are a tangle":   SpaceTime(crowd(6, 300), View{NoLabels: true, Limit: 200}),
		"the data have changed": changed,
	} {
		if p.Err() != nil || p.narrowed() != nil {
			t.Errorf("%s: the error is %v, or there is a narrow layout", name, p.Err())
		}
	}
}
