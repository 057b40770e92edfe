package palette

import (
	"image/color"
	"strings"
	"testing"
)

func TestStylesAreLegibleAndDistinct(t *testing.T) {
	shapes := map[Shape]bool{}
	for _, s := range Styles {
		for _, ground := range []color.RGBA{{255, 255, 255, 255}, {0xee, 0xee, 0xee, 255}} {
			if c := Contrast(s.Color, ground); c < MinContrast {
				t.Errorf("%s on %v has a contrast of %.2f", s.Name, ground, c)
			}
		}
		if shapes[s.Shape] {
			t.Errorf("%s has the shape of another colour", s.Name)
		}
		shapes[s.Shape] = true
	}
	// #777 on white is the usual example of a contrast that just fails: 4.48.
	if c := ratio(channels(color.RGBA{0x77, 0x77, 0x77, 255}), [3]float64{1, 1, 1}); c < 4.47 || c > 4.49 {
		t.Errorf("#777 on white has a contrast of %.3f", c)
	}
}

func TestAssign(t *testing.T) {
	for _, c := range []struct {
		groups, want string
		chosen       map[string]string
	}{
		{"Ping,Pong,Covered", "blue orange purple", nil},
		{"Prepare,accept Red,Commit", "purple red green", nil},
		{"Prepare,red,Promise,blue,red or blue", "grey red grey blue grey", nil},
		{"Prepare red,Commit red,NewView,Prepare blue,Commit blue", "red red grey blue blue", nil},
		{"a,b,c", "grey grey blue", map[string]string{"a": "grey", "b": "gray"}},
		{"retreat,other", "blue purple", map[string]string{"attack": "orange", "retreat": "blue"}},
	} {
		groups := strings.Split(c.groups, ",")
		styles, seen := Assign(groups, c.chosen), map[Shape]bool{}
		var got []string
		for _, g := range groups {
			got = append(got, styles[g].Name)
			seen[styles[g].Shape] = true
		}
		if strings.Join(got, " ") != c.want || len(seen) != len(groups) {
			t.Errorf("%s: got %v with %d shapes, want %s", c.groups, got, len(seen), c.want)
		}
	}
}

func TestASeriesHasTheColourThatItNames(t *testing.T) {
	red, _ := Named("red")
	blue, _ := Named("blue")
	got := OfSeries([]string{"undecided", "red", "votes for blue"})
	if got[0] != Series[2] || got[1] != red.Color || got[2] != blue.Color {
		t.Errorf("the colours are %v, want green, red and blue", got)
	}
}
