package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The labels of the controls that the cell of who-lies makes.
const (
	blameControl      = "Tokyo blames"
	signaturesControl = "signatures"
)

// parallelWorld is one of two groups of three computers that never meet. In each, Seoul
// casts a vote, Berlin passes it on, and Tokyo compares the two versions.
type parallelWorld struct {
	key                  string
	tokyo, seoul, berlin sim.ID
	liar                 sim.ID
}

var parallelWorlds = []parallelWorld{
	{key: west, tokyo: 0, seoul: 1, berlin: 2, liar: 1},
	{key: east, tokyo: 3, seoul: 4, berlin: 5, liar: 5},
}

var whoLiesAnswers = []string{"That all is well", "That somebody lies", "Who the liar is"}

func playWhoLies(newNode func(sim.ID) sim.Node) {
	c := sim.Config{
		Nodes: 6,
		Graph: sim.Graph{Kind: sim.Given},
		Link:  linkOf(1000),
	}
	var computers, scenery []nb.Actor
	for _, p := range parallelWorlds {
		c.Graph.Edges = append(c.Graph.Edges,
			[2]sim.ID{p.tokyo, p.seoul}, [2]sim.ID{p.tokyo, p.berlin}, [2]sim.ID{p.seoul, p.berlin})
		payment := Payment{From: alice, To: bob}
		c.Requests = append(c.Requests, arrival(time.Second, p.seoul, payment))
		computers = append(computers,
			p.computer(p.tokyo, 2), p.computer(p.seoul, 1), p.computer(p.berlin, 1))
		land := island(p.key, 1)
		land.Name = "If Alice runs " + p.name(p.liar)
		scenery = append(scenery, land)
	}
	nodes := func(id sim.ID) sim.Node {
		if p := parallelWorlds[id/3]; id == p.liar {
			return sim.Mutate(newNode(id), p.lie)
		}
		return newNode(id)
	}
	nb.Scene(c, nodes, nb.SceneOptions{
		Title: "Seoul votes for a payment, and the other two compare notes.",
		Question: "We play this twice, side by side. " +
			"Tokyo gets two letters about the vote. What can it learn from them?",
		Answers:  whoLiesAnswers,
		Cast:     append(computers, scenery...),
		Backdrop: sea,
		Duration: time.Minute,
		Catch:    true,
		Label:    voteLabel,
		View:     viewWhoLies,
		End:      judgeWhoLies,
	})
}

func (p parallelWorld) name(id sim.ID) string { return cities[id-p.tokyo] }

func (p parallelWorld) computer(id sim.ID, row int) nb.Actor {
	a := nb.Actor{Name: p.name(id), Key: fmt.Sprint(p.key, id), In: p.key, Row: row}
	if id == p.liar {
		a.Mood = "lying"
	}
	return a
}

// lie turns a vote for Bob into one for Dave. Alice can sign only as her own computer.
func (p parallelWorld) lie(env sim.Env, to sim.ID, message any) any {
	vote, ok := message.(Vote)
	if !ok || p.liar == p.seoul && to == p.tokyo {
		return message
	}
	vote.Payment.To = dave
	if vote.isSigned() {
		vote.Signature = env.Sign(vote.Payment)
	}
	return vote
}

func (v Vote) isSigned() bool { return v.Signature != sim.Signature{} }

// letter returns the text of the vote that Tokyo has received from a computer, or "".
func (p parallelWorld) letter(w *sim.World, from sim.ID) string {
	for _, e := range w.EventsFrom(0) {
		vote, ok := e.Value.(Vote)
		if !ok || e.Kind != sim.EventDeliver || e.Node != p.tokyo || e.Peer != from {
			continue
		}
		switch {
		case !vote.isSigned():
			return voteLabel(vote)
		case sim.Verify(p.seoul, vote.Payment, vote.Signature):
			return voteLabel(vote) + "\n✓ signed"
		}
		return voteLabel(vote) + "\n✗ forged"
	}
	return ""
}

func (p parallelWorld) letters(w *sim.World) []string {
	return []string{p.letter(w, p.seoul), p.letter(w, p.berlin)}
}

// blamed returns the computer whose ID Tokyo has output.
func (p parallelWorld) blamed(w *sim.World) (sim.ID, bool) {
	id, ok := latestOutput[sim.ID](w, p.tokyo)
	return id, ok && (id == p.seoul || id == p.berlin)
}

func viewWhoLies(w *sim.World, v *nb.View) {
	for _, p := range parallelWorlds {
		tokyo := &v.Cast[p.tokyo]
		tokyo.Control = blameControl
		if _, refused := latestOutput[Refused](w, p.tokyo); refused {
			tokyo.Says = "Who lies?"
		}
		if id, ok := p.blamed(w); ok {
			tokyo.Says = p.name(id) + " lies!"
			v.Cast[id].Highlight = true
			v.Cast[id].Says = "caught"
			if id != p.liar {
				v.Cast[id].Says = "innocent!"
				v.Cast[id].Mood = "sad"
			}
		}
		for i, text := range p.letters(w) {
			name := []string{"from Seoul", "via Berlin"}[i]
			v.Cast = append(v.Cast, nb.Actor{
				Kind: "page", Key: p.key + name, Name: name, Says: text, In: p.key, Row: 3,
			})
		}
	}
	v.Cast = append(v.Cast, nb.Actor{
		Kind: "seal", Name: "signatures", Small: true, Row: 2, Control: signaturesControl,
	})
	switch letters := parallelWorlds[0].letters(w); {
	case letters[1] != "":
		v.Caption = "Tokyo compares its two letters."
	case letters[0] != "":
		v.Caption = "The others pass the vote on. In the second world, Alice changes it."
	case w.Now() > 0:
		v.Caption = "Seoul votes. In the first world, Alice sends two different votes."
	}
}

func judgeWhoLies(w *sim.World) nb.Outcome {
	var caught, wronged, refused, missing int
	for _, p := range parallelWorlds {
		if id, ok := p.blamed(w); ok && id == p.liar {
			caught++
		} else if ok {
			wronged++
		}
		if _, ok := latestOutput[Refused](w, p.tokyo); ok {
			refused++
		}
		if slices.Contains(p.letters(w), "") {
			missing++
		}
	}
	o := nb.Outcome{Answer: whoLiesAnswers[1]}
	switch {
	case caught == len(parallelWorlds):
		o.Answer, o.Good = whoLiesAnswers[2], true
		o.Text = "Tokyo catches Alice in both worlds."
		o.Why = "If Seoul has signed both votes, Seoul is the liar. If one is forged, Berlin is."
	case missing > 0:
		o.Text = "A letter is missing, so Tokyo has nothing to compare."
		o.Why = "A lost letter looks like a slow one. No signature catches a liar who keeps quiet."
	case wronged > 0:
		o.Text = "Tokyo blames an innocent computer."
		o.Why = "With the same letters, Tokyo does the same in both worlds, and is wrong in one."
	case refused == 0:
		o.Answer = whoLiesAnswers[0]
		o.Text = "Tokyo notices nothing."
		o.Why = "Its two letters differ, but it has not refused the payment."
	default:
		o.Text = "Tokyo knows that somebody lies, but not who."
		o.Why = "Tokyo has not named a liar, although its letters differ between the worlds."
		if slices.Equal(parallelWorlds[0].letters(w), parallelWorlds[1].letters(w)) {
			o.Why = "Look at its letters: they are the same in both worlds."
		}
	}
	o.Goals = []nb.Goal{
		{Text: "Click Tokyo to make it blame somebody. Is that fair?", Reached: wronged > 0},
		{Text: "Click the seal, and catch Alice in both worlds.", Reached: o.Good},
		{
			Text:    "Now help Alice. Play again, and click a letter on its way to Tokyo.",
			Reached: missing > 0,
		},
	}
	return o
}
