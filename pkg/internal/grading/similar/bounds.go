package similar

// shareBounds computes upper bounds of share from the words that common fingerprints cover.
// It numbers the fingerprints, so that a bound needs no hashing.
type shareBounds struct {
	programs []*program
	numbered [][]occurrence // for each program, in the order of its words
	current  int
	// For each fingerprint, these hold the last program that was marked as having it, or -1.
	inCurrent, inOther []int32
}

type occurrence struct{ word, fingerprint int32 }

func newShareBounds(programs []*program) *shareBounds {
	b := &shareBounds{programs: programs, numbered: make([][]occurrence, len(programs))}
	numbers := map[string]int32{}
	for i, p := range programs {
		for word := range p.kinds {
			f := p.fingerprint(word)
			if f == "" {
				continue
			}
			number, known := numbers[f]
			if !known {
				number = int32(len(numbers))
				numbers[f], b.inCurrent, b.inOther = number, append(b.inCurrent, -1), append(b.inOther, -1)
			}
			b.numbered[i] = append(b.numbered[i], occurrence{int32(word), number})
		}
	}
	return b
}

// compareWith chooses the program that atMost compares with.
func (b *shareBounds) compareWith(current int) {
	b.current = current
	b.mark(b.inCurrent, current)
}

// atMost returns an upper bound of the share of the current program and another.
func (b *shareBounds) atMost(other int) float64 {
	size := b.programs[b.current].size
	total := float64(size + b.programs[other].size)
	back := b.covered(other, b.inCurrent, b.current)
	if bound := float64(size+back) / total; bound < alike {
		return bound
	}
	b.mark(b.inOther, other)
	return float64(b.covered(b.current, b.inOther, other)+back) / total
}

func (b *shareBounds) mark(marks []int32, program int) {
	for _, o := range b.numbered[program] {
		marks[o.fingerprint] = int32(program)
	}
}

// covered counts the words of a program that are in a fingerprint of the marked program.
func (b *shareBounds) covered(program int, marks []int32, marked int) int {
	var words, end int32
	for _, o := range b.numbered[program] {
		if marks[o.fingerprint] == int32(marked) {
			words += o.word + run - max(end, o.word)
			end = o.word + run
		}
	}
	return int(words)
}
