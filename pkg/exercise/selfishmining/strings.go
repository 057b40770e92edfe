package selfishmining

import (
	"fmt"
	"strings"
)

// String describes the moment in words.
func (m Moment) String() string {
	who := "the pool finds a block"
	if !m.Find.Pool {
		who = "another miner finds a block"
		if m.Race.Tie && m.Find.Follows {
			who = "another miner finds a block on the pool's branch"
		} else if m.Race.Tie {
			who = "another miner finds a block on the others' branch"
		}
	}
	return fmt.Sprintf("with %s, %s", m.Race, who)
}

// String describes the state of the race in words.
func (r Race) String() string {
	if r.Tie {
		return "a tie"
	}
	return fmt.Sprintf("%d kept", r.Kept)
}

// String describes the result in words.
func (a After) String() string {
	parts := []string{a.Race.String()}
	if a.Pool > 0 || a.Others == 0 {
		parts = append(parts, fmt.Sprintf("%d more for the pool", a.Pool))
	}
	if a.Others > 0 {
		parts = append(parts, fmt.Sprintf("%d for the others", a.Others))
	}
	return strings.Join(parts, ", ")
}

// String writes a letter for each find: P for the pool, f for a miner who
// follows it in a tie, o for another one.
func (g Game) String() string {
	var b strings.Builder
	for _, find := range g.Finds {
		switch {
		case find.Pool:
			b.WriteByte('P')
		case find.Follows:
			b.WriteByte('f')
		default:
			b.WriteByte('o')
		}
	}
	return b.String()
}
