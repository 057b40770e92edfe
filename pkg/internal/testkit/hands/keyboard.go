//go:build browser

package hands

import (
	"errors"
	"strings"
	"unicode/utf8"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

var modifiers = map[string]kb.Modifier{"Alt+": kb.ModifierAlt, "Control+": kb.ModifierCtrl, "Shift+": kb.ModifierShift}

var namedKeys = map[string]string{
	"Enter": kb.Enter, "Tab": kb.Tab, "Escape": kb.Escape, "Backspace": kb.Backspace, "F1": kb.F1,
	"Home": kb.Home, "End": kb.End, "PageUp": kb.PageUp, "PageDown": kb.PageDown,
	"ArrowLeft": kb.ArrowLeft, "ArrowRight": kb.ArrowRight, "ArrowUp": kb.ArrowUp, "ArrowDown": kb.ArrowDown,
}

// Press presses keys one after the other. A key is a character or a name, with at
// most one modifier: "+", "Enter", "Shift+Tab" or "Control+s".
func (h Hands) Press(keys ...string) {
	h.t.Helper()
	for _, key := range keys {
		var held kb.Modifier
		for prefix, modifier := range modifiers {
			if rest, found := strings.CutPrefix(key, prefix); found {
				key, held = rest, modifier
				break
			}
		}
		if named, found := namedKeys[key]; found {
			key = named
		}
		r, size := utf8.DecodeRuneInString(key)
		if size != len(key) {
			h.t.Fatalf("there is no key %q", key)
		}
		h.strike(r, held)
	}
	h.Frame()
}

// Type presses the key of each character of a text.
func (h Hands) Type(text string) {
	h.t.Helper()
	for _, r := range text {
		h.strike(r, kb.ModifierNone)
	}
	h.Frame()
}

// strike sends the character together with the key, as a keyboard does. The browser then
// delivers it to whatever has the focus after keydown, unless the page has prevented that.
// chromedp.KeyEvent sends the character separately, so a page cannot prevent it.
func (h Hands) strike(r rune, held kb.Modifier) {
	h.t.Helper()
	key, found := kb.Keys[r]
	if !found {
		key = &kb.Key{Key: string(r), Text: string(r), Unmodified: string(r)}
	}
	if key.Shift {
		held |= kb.ModifierShift
	}
	up := input.DispatchKeyEventParams{
		Type: input.DispatchKeyEventTypeKeyUp, Key: key.Key, Code: key.Code, WindowsVirtualKeyCode: key.Windows, Modifiers: int64(held),
	}
	down := up
	down.Type = input.DispatchKeyEventTypeRawKeyDown
	if key.Text != "" && held&kb.ModifierCtrl == 0 {
		down.Type, down.Text, down.UnmodifiedText = input.DispatchKeyEventTypeKeyDown, key.Text, key.Unmodified
	}
	call(h, input.DispatchKeyEvent, down)
	call(h, input.DispatchKeyEvent, up)
}

// TabTo presses Tab until an element has the focus.
func (h Hands) TabTo(element string) {
	h.t.Helper()
	for range 200 {
		if there, _ := evaluate[bool](h, "document.activeElement === "+element); there {
			return
		}
		h.strike('\t', kb.ModifierNone)
	}
	h.fail(element, errors.New("the Tab key does not lead to it"))
}

// Choose opens a select element, and picks the option with that index from its list.
func (h Hands) Choose(element string, index int) {
	h.t.Helper()
	h.Click(element)
	h.Until(patience, "see the list of options", "("+element+`).matches(":open")`)
	keys := []string{"Home"}
	for range index {
		keys = append(keys, "ArrowDown")
	}
	h.Press(append(keys, "Enter")...)
}
