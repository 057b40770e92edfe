package nb

import (
	"fmt"
	"image"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestMistakesInALayout(t *testing.T) {
	island, bob := Actor{Key: "west", Kind: "island", Row: 1}, Actor{Name: "Bob", Row: 1}
	for want, cast := range map[string][]Actor{
		`(Bob) has In "east", but no actor has that Key or Name: choose one of west`: {island, {Name: "Bob", In: "east"}},
		"actors 0 and 1 both have that Key":                                          {bob, bob, {Kind: "coin", Beside: "Bob"}},
		"(a) is In or Beside itself":                                                 {{Key: "a", Beside: "b"}, {Key: "b", Beside: "a"}},
		"which is not a shape":                                                       {bob, {In: "Bob"}},
		"which is not in a row":                                                      {{Name: "Bob", X: 5}, {Beside: "Bob"}},
		"actor 1 has no place":                                                       {bob, {}},
		"leave out X, Y":                                                             {{Row: 1, X: 5}},
		"count them from 1":                                                          {{Row: -1}},
		"a line needs both":                                                          {bob, {Kind: "line", From: "Bob"}},
		`has To "Eve"`:                                                               {bob, {Kind: "line", From: "Bob", To: "Eve"}},
		"give it only From and To":                                                   {{Kind: "line", Row: 1}},
		"the Control of a slider":                                                    {{Row: 1, Drag: true}},
	} {
		if _, err := layOut([]moment{{cast: cast}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestRowsColumnsAndProps(t *testing.T) {
	cast := []Actor{{Name: "Bob", Row: 1, Column: 2}, {Name: "Alice", Row: 1, Column: 1}, {Name: "Tokyo", Row: 2, Column: 2}}
	later := append(slices.Clone(cast), Actor{Kind: "coin", Small: true, Beside: "Bob"})
	later[1].Says = "I have paid for it"
	layouts, err := layOut([]moment{{0, cast}, {7, later}})
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range layouts {
		bob, alice, tokyo := l.Steps[0].Places[0], l.Steps[0].Places[1], l.Steps[0].Places[2]
		if alice[0] >= bob[0] || alice[1] != bob[1] || tokyo[0] != bob[0] || tokyo[1] <= bob[1] {
			t.Errorf("at %d pixels, Alice is at %v, Bob at %v and Tokyo at %v", l.Width, alice, bob, tokyo)
		}
		step := l.Steps[1]
		if coin := step.Places[3]; step.Frame != 7 || len(step.Places) != 1 || coin[0] <= bob[0] || coin[0] > bob[0]+l.Figure {
			t.Errorf("at %d pixels, the second step is %v, want only a coin on the right of %v", l.Width, step, bob)
		}
	}
}

func TestAPropKeepsItsSide(t *testing.T) {
	cast := []Actor{{Name: "Bob", Row: 1}, {Name: "Alice", Row: 1}, {Kind: "bike", Beside: "Bob"}, {Kind: "shop", Beside: "Bob"}}
	later := slices.Clone(cast)
	later[2].Beside = "Alice"
	layouts, err := layOut([]moment{{0, cast}, {1, later}})
	if err != nil {
		t.Fatal(err)
	}
	if moved := layouts[0].Steps[1].Places; len(moved) != 1 || moved[2] == nil {
		t.Errorf("these actors move: %v, want only the bike", moved)
	}
}

func randomCast(r *rand.Rand) []Actor {
	var cast []Actor
	holders := []string{""}
	for i := range r.IntN(4) {
		holders = append(holders, fmt.Sprint("island ", i))
		cast = append(cast, Actor{Name: holders[i+1], Kind: "island", Row: 1 + r.IntN(2)})
	}
	for i := range 1 + r.IntN(12) {
		a := Actor{Name: fmt.Sprint("n", i), Row: 1 + r.IntN(3), In: holders[r.IntN(len(holders))], Says: strings.Repeat("word ", r.IntN(5))}
		if r.IntN(4) == 0 {
			a.Column = 1 + r.IntN(4)
		}
		cast = append(cast, a)
		for range r.IntN(6) - 3 {
			cast = append(cast, Actor{Kind: "coin", Small: r.IntN(2) == 0, Beside: a.Name})
		}
	}
	return cast
}

func TestDrawingsStayApartAndInsideTheirShapes(t *testing.T) {
	first := sample.Seed(t)
	for seed := first; seed < first+300; seed++ {
		cast := randomCast(rand.New(rand.NewPCG(seed, 0)))
		layouts, err := layOut([]moment{{cast: cast}})
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range layouts {
			boxes := make([]image.Rectangle, len(cast))
			for i, a := range cast {
				at, w, h := l.Steps[0].Places[i], l.figureSize(a), l.figureSize(a)
				if a.isShape() {
					w, h = at[2], at[3]
				}
				boxes[i] = image.Rect(at[0]-w/2, at[1]-h/2, at[0]+w/2, at[1]+h/2)
			}
			for i, a := range cast {
				within := image.Rect(0, 0, l.Width, l.Height)
				if a.In != "" {
					k, _ := findActor(cast, "In", a.In)
					within = boxes[k]
				}
				if !boxes[i].In(within) {
					t.Fatalf("seed %d, %d pixels: actor %d at %v is not inside %v", seed, l.Width, i, boxes[i], within)
				}
				for k, b := range cast[:i] {
					if a.isShape() == b.isShape() && boxes[i].Overlaps(boxes[k]) {
						t.Fatalf("seed %d, %d pixels: actor %d at %v covers actor %d at %v", seed, l.Width, i, boxes[i], k, boxes[k])
					}
				}
			}
		}
	}
}
