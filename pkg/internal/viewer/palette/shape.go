package palette

// Shape is a marker.
type Shape uint8

// The shapes. None has no marker in a diagram.
const (
	None Shape = iota
	Circle
	Square
	Diamond
	Triangle
	Plus
	Wedge // a triangle that points down
	Star
	Hourglass
)

// Corners returns the outline of the shape around (0, 0), with about the area
// of a circle of radius 1 and with Y growing upwards. It returns nil for None
// and Circle. The caller must not change the result.
func (s Shape) Corners() [][2]float64 { return corners[s] }

var corners = map[Shape][][2]float64{
	Square:    {{-.9, -.9}, {.9, -.9}, {.9, .9}, {-.9, .9}},
	Diamond:   {{0, -1.3}, {1.1, 0}, {0, 1.3}, {-1.1, 0}},
	Triangle:  {{-1.2, -.9}, {1.2, -.9}, {0, 1.3}},
	Wedge:     {{-1.2, .9}, {1.2, .9}, {0, -1.3}},
	Hourglass: {{-1.1, -1.1}, {1.1, -1.1}, {.25, 0}, {1.1, 1.1}, {-1.1, 1.1}, {-.25, 0}},
	Star:      {{0, -1.6}, {.45, -.45}, {1.6, 0}, {.45, .45}, {0, 1.6}, {-.45, .45}, {-1.6, 0}, {-.45, -.45}},
	Plus: {{-.4, -1.2}, {.4, -1.2}, {.4, -.4}, {1.2, -.4}, {1.2, .4}, {.4, .4},
		{.4, 1.2}, {-.4, 1.2}, {-.4, .4}, {-1.2, .4}, {-1.2, -.4}, {-.4, -.4}},
}
