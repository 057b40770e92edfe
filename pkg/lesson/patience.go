package lesson

import (
	"fmt"
	"os"
	"time"
)

// say is replaced in tests.
var say = func(sentence string) { fmt.Fprintln(os.Stderr, sentence) }

// patience tells the reader of a cell, once, that many runs take minutes.
type patience struct {
	begun time.Time
	told  bool
}

const (
	early = 5 * time.Second // when it can be foreseen
	long  = 2 * time.Minute // what is worth a sentence
)

// done is called after each run.
func (p *patience) done(runs, of int) {
	if p.told {
		return
	}
	took := time.Since(p.begun)
	if took < early {
		return
	}
	p.told = true
	if all := time.Duration(float64(took) / float64(runs) * float64(of)); all > long {
		say(fmt.Sprintf("%d of %d runs are done. They will take about %.0f minutes in total; ■ in the toolbar stops them.", runs, of, all.Minutes()))
	}
}
