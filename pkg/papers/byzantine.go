package papers

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// om1 tries every strategy of one traitor, both as the commander and as a
// lieutenant.
func om1() *Row {
	row := &Row{ID: "om1", Source: Theorem, Paper: "Lamport, Shostak and Pease 1982", Place: "§2 and Theorem 1: OM(1) needs four generals"}
	for _, c := range []struct {
		n      int
		broken float64
	}{{3, 1}, {4, 0}, {5, 0}} {
		row.run("generals", experiment.Set{"nodes": c.n, "treason": "every"}, 1, 1,
			Figure{Name: fmt.Sprintf("whether some treason breaks IC1 or IC2, n = %d", c.n), Published: c.broken, Of: largest("broken"), Judge: exactly})
	}
	return row
}

// omMessages counts the messages of OM(m): (n−1) + (n−1)(n−2) + …, with m + 1
// terms.
func omMessages() *Row {
	row := &Row{ID: "om-messages", Source: Theorem, Paper: "Lamport, Shostak and Pease 1982", Place: "§3: the messages of OM(m)"}
	for _, c := range []struct {
		n, m     int
		messages float64
	}{{4, 1, 9}, {7, 2, 156}} {
		row.run("generals", experiment.Set{"nodes": c.n, "m": c.m, "traitors": 0}, 1, 1,
			exact("messages", c.messages, "messages, n = %d, m = %d", c.n, c.m))
	}
	return row
}

// signed tries every strategy of f traitors, including the commander, against
// both algorithms with signatures.
func signed() *Row {
	row := &Row{ID: "signed", Source: Theorem, Paper: "Lamport, Shostak and Pease 1982; Dolev and Strong 1983", Place: "Theorem 2; DS §3 and §4: f + 1 rounds are enough, but f are not"}
	algorithms := []experiment.Axis{{Param: "algorithm", Values: []any{"sm", "dolev-strong"}}}
	for f := 1; f <= 2; f++ {
		for rounds, broken := f, 2.0; rounds <= f+1; rounds, broken = rounds+1, 0 {
			row.sweep("signed", experiment.Set{"nodes": f + 2, "traitors": f, "rounds": rounds, "treason": "every"}, algorithms, 1, 1,
				Figure{Name: fmt.Sprintf("algorithms that some treason defeats, f = %d, %d rounds", f, rounds), Published: broken, Of: total("broken"), Judge: exactly})
		}
	}
	return row
}

// quorums has the traitors either tell some loyal generals to attack, trying
// every possible number of them, or stay silent.
func quorums() *Row {
	row := &Row{ID: "quorums", Source: Theorem, Paper: "Bracha and Toueg 1985; Dwork, Lynch and Stockmeyer 1988", Place: "n > 3f: a quorum that neither forks nor waits for ever"}
	for f := 1; f <= 3; f++ {
		for _, c := range []struct {
			n, quorum      int
			forks, decided float64
			name           string
		}{
			{3 * f, 2 * f, 1, 1, "n = 3f, a quorum of 2f"},
			{3 * f, 2*f + 1, 0, 0, "n = 3f, a quorum of 2f + 1"},
			{3*f + 1, 2*f + 1, 0, 1, "n = 3f + 1, a quorum of 2f + 1"},
		} {
			told := []experiment.Axis{{Param: "told", Values: upTo(c.n - f)}}
			row.sweep("quorums", experiment.Set{"nodes": c.n, "traitors": f, "quorum": c.quorum}, told, 20, 1000,
				Figure{Name: fmt.Sprintf("%s, f = %d: whether it forks", c.name, f), Published: c.forks, Of: largest("fork"), Judge: exactly})
			row.run("quorums", experiment.Set{"nodes": c.n, "traitors": f, "quorum": c.quorum, "attack": "silent"}, 20, 1000,
				exact("decided", c.decided, "%s, f = %d: whether all decide while f are silent", c.name, f))
		}
	}
	return row
}
