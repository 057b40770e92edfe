package grading

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// term states a second time what the grades must be while people change and regrade.
type term struct {
	*school
	random   *sim.Rand
	lines    map[int]string  // of by-hand.csv, under the address that the pupil had then
	given    map[int]float64 // by hand
	regraded map[int]float64 // on the platform, and not yet decided
}

// TestWholeTermsOnAPlatform downloads, grades and uploads each week, while pupils leave, join,
// change their names, appeal, and are regraded on the platform.
func TestWholeTermsOnAPlatform(t *testing.T) {
	sample.Slow(t)
	for i := range sample.Size(240) {
		seed := sample.Seed(t) + uint64(i)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			m := term{newSchool(t, seed%2 == 0), sim.NewRand(seed), map[int]string{}, map[int]float64{}, map[int]float64{}}
			m.scale = []float64{1, 10}[m.random.IntN(2)]
			m.firstWeek()
			for week := range 8 {
				m.happen(week)
				if m.downloadTable(); m.random.IntN(3) == 0 {
					m.downloadWork()
				}
				m.compare()
			}
		})
	}
}

func (m term) happen(week int) {
	i := m.random.IntN(len(m.pupils))
	p, event := m.pupils[i], m.random.IntN(7)
	points, isRegraded := m.regraded[p.number]
	m.Logf("week %d: event %d for %v", week, event, p)
	switch {
	case event == 0 && len(m.pupils) > 3:
		m.pupils = slices.Delete(m.pupils, i, i+1)
		m.saveRoster()
	case event == 1:
		number := 10 + week
		m.pupils = append(m.pupils, pupil{number, fmt.Sprintf("New %come", 'A'+week), fmt.Sprintf("s%d@example.org", number)})
		m.work[number] = handIn{6, 3}
		m.saveRoster()
		m.downloadWork()
	case event == 2:
		m.pupils[i] = pupil{p.number, fmt.Sprintf("Other %came", 'A'+week), fmt.Sprintf("other%d@example.org", week)}
		m.saveRoster()
	case event == 3:
		m.give(p, float64(m.random.IntN(11)))
	case event == 4 && isRegraded:
		m.give(p, points)
		delete(m.regraded, p.number)
	case event == 5 && isRegraded:
		m.edit("uploads.csv", ","+m.grades[p.number]+" points,kept", ","+m.grades[p.number]+" points,replace")
		delete(m.regraded, p.number)
	default:
		m.regraded[p.number] = float64(week) + 0.5
		m.enter(p.number, fmt.Sprint(m.regraded[p.number]*m.scale))
	}
}

func (m term) give(p pupil, points float64) {
	m.given[p.number], m.lines[p.number] = points, fmt.Sprintf("%s,00c,%v points\n", p.email, points)
	m.byHand(strings.Join(slices.Sorted(maps.Values(m.lines)), ""))
}

func (m term) compare() {
	var ours, theirs, undecided []string
	for _, p := range m.pupils {
		points, byHand := m.given[p.number]
		if h := m.work[p.number]; !byHand {
			points = float64(h.score - max(0, h.day-3))
		}
		ours = append(ours, fmt.Sprint(points))
		if other, ok := m.regraded[p.number]; ok {
			points, undecided = other, append(undecided, p.name)
		}
		theirs = append(theirs, fmt.Sprint(points*m.scale))
	}
	m.expect(strings.Join(ours, "|"), undecided...)
	m.expectUpload(strings.Join(theirs, "|"))
}
