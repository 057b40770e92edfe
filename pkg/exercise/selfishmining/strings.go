package selfishmining

import (
	"fmt"
	"strings"
)

// String describes the moment in words.
func (m Moment) String() string {
	who := "a block that the pool finds"
	if !m.Find.Pool {
		who = "a block that another miner finds"
		if m.Race.Tie && m.Find.Follows {
			who = "a block that another miner finds on the pool's branch"
		} else if m.Race.Tie {
			who = "a block that another miner finds on the others' branch"
		}
	}
	return fmt.Sprintf("%s, with %s", who, m.Race)
}

// String describes the state of the race in words.
func (r Race) String() string {
	if r.Tie && r.Kept != 0 {
		return fmt.Sprintf("a tie and %d kept", r.Kept)
	}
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
	return b.String() + " (P: the pool, f: a miner that follows it, o: another)"
}
