package measuring

import (
	"fmt"
	"math"

	"github.com/faultline-go/faultline/pkg/sim"
)

// longestLife is how many seconds a Machine may sleep in total: ten years.
const longestLife = 10 * 365 * 24 * 3600

// Machine is a computer whose clock was set wrongly and drifts at a constant rate.
// All its times are in seconds. They are virtual, so a long sleep costs nothing.
type Machine struct {
	rate    float64 // seconds gained per true second
	offset  float64 // what the clock showed at true time 0
	elapsed float64 // true time
}

// NewMachine returns the machine with this serial number.
// The same number always gives the same clock.
func NewMachine(serial int) *Machine {
	r := sim.NewRand(uint64(serial))
	ppm := float64(500+r.IntN(9500)) / 100
	if r.Bool(0.5) {
		ppm = -ppm
	}
	return &Machine{rate: ppm / 1e6, offset: 100 + float64(r.IntN(500)), elapsed: float64(1e9+r.IntN(1e9)) / 1e6}
}

// Clock returns the time on the machine's own clock.
func (m *Machine) Clock() float64 {
	return m.offset + m.elapsed + float64(m.elapsed*m.rate) // the conversion prevents a fused multiply-add
}

// Reference returns the true time, rounded down to a whole millisecond.
func (m *Machine) Reference() float64 { return math.Floor(m.elapsed*1000) / 1000 }

// Sleep returns when the machine's own clock has advanced by this many seconds.
// It panics if they are negative, or if the machine would be more than ten years old.
func (m *Machine) Sleep(seconds float64) {
	if !(seconds >= 0 && m.elapsed+seconds <= longestLife) {
		panic(fmt.Sprintf("cannot sleep for %g seconds: give a number of seconds, such as 3600, and stay below ten years in total", seconds))
	}
	m.elapsed += seconds / (1 + m.rate)
}
