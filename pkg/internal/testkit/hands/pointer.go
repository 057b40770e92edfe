//go:build browser

package hands

import (
	"errors"
	"fmt"
	"time"

	"github.com/chromedp/cdproto/input"
)

// aim is a function that returns a point at which an element is visible and on top, once
// it has stopped moving. It scrolls to the element if necessary, and throws if it finds no point.
const aim = `async (find) => {
	const element = find();
	if (!element?.checkVisibility({ opacityProperty: true, visibilityProperty: true })) throw new Error("it is not shown");
	if (element.matches(":disabled")) throw new Error("it is disabled");
	const place = () => JSON.stringify(element.getBoundingClientRect());
	const before = place();
	await ` + nextFrame + `;
	await ` + nextFrame + `;
	if (place() !== before) throw new Error("it is moving");
	const shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
	const points = [...element.getClientRects()].flatMap(r => shares.flatMap(y => shares.map(x => ({ x: r.x + x * r.width, y: r.y + y * r.height }))));
	for (let i = 0; element.getTotalLength && i <= 50; i++) { // a line covers little of its box
		points.push(element.getPointAtLength(element.getTotalLength() * i / 50).matrixTransform(element.getScreenCTM()));
	}
	const point = points.find(({ x, y }) => element.contains(document.elementFromPoint(x, y)));
	if (point) return [point.x, point.y];
	const cover = points[0] && document.elementFromPoint(points[0].x, points[0].y);
	element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
	throw new Error(cover ? "it is covered by " + cover.cloneNode().outerHTML : "it is outside the window");
}`

// Aim waits until an element is visible, enabled, at rest and not covered, and returns a point on it.
func (h Hands) Aim(element string) (x, y float64) {
	h.t.Helper()
	var at [2]float64
	var err error
	if !Poll(time.Minute, func() bool {
		at, err = evaluate[[2]float64](h, "("+aim+")(() => "+element+")")
		return err == nil
	}) {
		h.fail(element, err)
	}
	return at[0], at[1]
}

func (h Hands) fail(element string, err error) {
	h.t.Helper()
	h.Screenshot("failed-" + h.t.Name())
	h.t.Fatalf("cannot reach %s: %v", element, err)
}

func (h Hands) mouse(kind input.DispatchMouseEventType, x, y float64, clicks int64) {
	h.t.Helper()
	event := input.DispatchMouseEventParams{Type: kind, X: x, Y: y, ClickCount: clicks}
	if clicks > 0 {
		event.Button = input.MouseButtonLeft
		if kind != input.DispatchMouseEventTypeMouseReleased {
			event.Buttons = 1
		}
	}
	call(h, input.DispatchMouseEvent, event)
}

// MoveTo moves the mouse to a point of the window, in pixels.
func (h Hands) MoveTo(x, y float64) {
	h.t.Helper()
	h.mouse(input.DispatchMouseEventTypeMouseMoved, x-1, y, 0) // JupyterLab's menus ignore a mouse that has not moved
	h.mouse(input.DispatchMouseEventTypeMouseMoved, x, y, 0)
	h.Frame()
}

// Hover moves the mouse onto an element, and follows it if it moves away.
func (h Hands) Hover(element string) (x, y float64) {
	h.t.Helper()
	if !Poll(time.Minute, func() bool {
		x, y = h.Aim(element)
		h.MoveTo(x, y)
		there, _ := evaluate[bool](h, fmt.Sprintf("(%s).contains(document.elementFromPoint(%v, %v))", element, x, y))
		return there
	}) {
		h.fail(element, errors.New("it moves away from the mouse"))
	}
	return x, y
}

// Click clicks an element.
func (h Hands) Click(element string) { h.t.Helper(); h.click(element, 1) }

// DoubleClick clicks an element twice.
func (h Hands) DoubleClick(element string) { h.t.Helper(); h.click(element, 2) }

// RightClick opens the context menu of an element.
func (h Hands) RightClick(element string) {
	h.t.Helper()
	x, y := h.Hover(element)
	for _, kind := range []input.DispatchMouseEventType{input.DispatchMouseEventTypeMousePressed, input.DispatchMouseEventTypeMouseReleased} {
		call(h, input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: kind, X: x, Y: y, Button: input.MouseButtonRight, ClickCount: 1})
	}
	h.Frame()
}

// click tries again if the page moved the element just before the button went down.
func (h Hands) click(element string, count int64) {
	h.t.Helper()
	for range 5 {
		x, y := h.Hover(element)
		_, err := evaluate[bool](h, `(window.clickMissed = false, addEventListener("pointerdown", ({ target }) => {
			window.clickMissed = !(`+element+`)?.contains(target);
		}, { capture: true, once: true }), true)`)
		if err != nil {
			h.fail(element, err)
		}
		h.clickAt(x, y, count)
		if missed, _ := evaluate[bool](h, "window.clickMissed === true"); !missed { // an error means that the click has left the page
			return
		}
	}
	h.fail(element, errors.New("five clicks have missed it"))
}

// ClickAt clicks at a point that Hover has returned. It asks nothing of the page first,
// so it suits a page that is busy.
func (h Hands) ClickAt(x, y float64) { h.t.Helper(); h.clickAt(x, y, 1) }

func (h Hands) clickAt(x, y float64, count int64) {
	h.t.Helper()
	for n := range count {
		h.mouse(input.DispatchMouseEventTypeMousePressed, x, y, n+1)
		h.mouse(input.DispatchMouseEventTypeMouseReleased, x, y, n+1)
	}
	h.Frame()
}

// Tap touches an element with a finger.
func (h Hands) Tap(element string) {
	h.t.Helper()
	x, y := h.Aim(element)
	call(h, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: input.DispatchTouchEventTypeTouchStart, TouchPoints: []*input.TouchPoint{{X: x, Y: y}}})
	call(h, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: input.DispatchTouchEventTypeTouchEnd, TouchPoints: []*input.TouchPoint{}})
	h.Frame()
}

// Drag holds the mouse's button on an element, and moves it sideways in equal steps. The
// start and the end are fractions of the element's width.
func (h Hands) Drag(element string, from, to float64, steps int) {
	h.t.Helper()
	_, y := h.Hover(element)
	box, err := evaluate[struct{ X, Width float64 }](h, "("+element+").getBoundingClientRect().toJSON()")
	if err != nil {
		h.fail(element, err)
	}
	x := func(fraction float64) float64 { return box.X + 1 + fraction*(box.Width-2) }
	h.DragAt(x(from), x(to), y, steps)
}

// DragAt is Drag between two points of the window, in pixels.
func (h Hands) DragAt(from, to, y float64, steps int) {
	h.t.Helper()
	h.MoveTo(from, y)
	h.mouse(input.DispatchMouseEventTypeMousePressed, from, y, 1)
	for i := range steps {
		h.mouse(input.DispatchMouseEventTypeMouseMoved, from+(to-from)*float64(i+1)/float64(steps), y, 1)
	}
	h.mouse(input.DispatchMouseEventTypeMouseReleased, to, y, 1)
	h.Frame()
}

// Wheel turns the mouse's wheel over an element. Up is negative.
func (h Hands) Wheel(element string, by float64) {
	h.t.Helper()
	x, y := h.Hover(element)
	// The protocol requires both deltas, and a zero would be left out.
	call(h, input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseWheel, X: x, Y: y, DeltaX: 1e-6, DeltaY: by})
	h.Frame()
}

// TouchPhase says whether a finger comes down, moves or is lifted.
type TouchPhase = input.DispatchTouchEventType

const (
	TouchStart = input.DispatchTouchEventTypeTouchStart
	TouchMove  = input.DispatchTouchEventTypeTouchMove
	TouchEnd   = input.DispatchTouchEventTypeTouchEnd
)

// Touch sends one event of a finger, which stays on the screen until TouchEnd.
func (h Hands) Touch(phase TouchPhase, x, y float64) {
	h.t.Helper()
	points := []*input.TouchPoint{}
	if phase != TouchEnd {
		points = append(points, &input.TouchPoint{X: x, Y: y})
	}
	call(h, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: phase, TouchPoints: points})
}
