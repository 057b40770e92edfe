package cluster

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// These are the field Run of a saved run whose nodes were written in a notebook, or in a Go test.
const (
	notebookRun = "notebook"
	TestRun     = "simtest"
)

// SavedRun is the file of such a run. The command line cannot run its nodes, so the
// file holds what happened as well as the schedule.
type SavedRun struct {
	Run      string
	Title    string `json:",omitempty"`
	End      string
	Verdicts []Verdict       `json:",omitempty"`
	Failure  string          `json:",omitempty"` // a panic, or misuse of an Env
	Schedule json.RawMessage // for sim.DecodeSchedule
	Trace    json.RawMessage // for sim.ReadTrace, as a list of its lines
}

// IsSavedRun reports whether a file holds a SavedRun.
func IsSavedRun(data []byte) bool {
	var head struct{ Run string }
	return json.Unmarshal(data, &head) == nil && (head.Run == notebookRun || head.Run == TestRun)
}

// ReadSavedRun reads such a file, and the trace in it.
func ReadSavedRun(data []byte) (saved SavedRun, trace *sim.Trace, err error) {
	var lines []json.RawMessage
	if err := json.Unmarshal(data, &saved); err != nil {
		return saved, nil, err
	}
	if err := json.Unmarshal(saved.Trace, &lines); err != nil {
		return saved, nil, errors.New("the field Trace is missing or is not a list: download the schedule again")
	}
	var text bytes.Buffer
	for _, line := range lines {
		_ = json.Compact(&text, line) // it has just been parsed
		text.WriteByte('\n')
	}
	trace, err = sim.ReadTrace(&text)
	return saved, trace, err
}

// schedule returns the Config of the recorded run, without what comes after it.
func (r *recorder) schedule() sim.Config {
	c := r.config
	c.Faults = slices.DeleteFunc(slices.Clone(c.Faults), func(f sim.Fault) bool { return f.At > r.until })
	c.Requests = slices.DeleteFunc(slices.Clone(c.Requests), func(q sim.Request) bool { return q.At > r.until })
	return c
}

func (r *recorder) save() ([]byte, error) {
	c := r.schedule()
	if r.spec.Save != nil {
		return r.spec.Save(c, r.until)
	}
	saved := SavedRun{Run: notebookRun, Title: r.Title, End: r.until.String(), Verdicts: r.verdicts}
	if r.Failure != nil {
		saved.Failure = r.Failure.Text
	}
	return saved.Encode(c, r.world.Trace())
}

// Register registers the types of the requests' messages, which a schedule's file needs.
func Register(requests []sim.Request) error {
	for _, request := range requests {
		if err := guard(func() { sim.Messages(request.Message) }); err != nil {
			return fmt.Errorf("the request %s cannot be saved: registering it %w", sim.Show(request.Message), err)
		}
	}
	return nil
}

// Encode returns the file of a run with this schedule and trace.
func (saved SavedRun) Encode(c sim.Config, t *sim.Trace) ([]byte, error) {
	if err := Register(c.Requests); err != nil {
		return nil, err
	}
	schedule, err := sim.EncodeSchedule(c)
	if err != nil {
		return nil, err
	}
	var trace bytes.Buffer
	if err := t.WriteJSON(&trace); err != nil {
		return nil, err
	}
	head, err := json.MarshalIndent(saved, "", "  ")
	head, _, _ = bytes.Cut(head, []byte("\n  \"Schedule\""))
	lines := strings.ReplaceAll(strings.TrimSpace(trace.String()), "\n", ",\n")
	return fmt.Appendf(head, "\n\"Schedule\": %s,\n\"Trace\": [\n%s\n]}\n", bytes.TrimSpace(schedule), lines), err
}

// test returns a Go test that repeats the recorded run.
func (r *recorder) test() string {
	body := fmt.Sprintf(`world, err := sim.New(config, newNode) // the function that was given to nb.Cluster
if err != nil {
	t.Fatal(err)
}
if stop := world.Run(%s); stop.Err != nil {
	t.Fatal(stop.Err)
}`, GoDuration(r.until))
	for _, v := range r.verdicts {
		if v.Outcome == "violated" {
			body += fmt.Sprintf("\n// Check %q here. It was violated: %s", v.Property, strings.Join(strings.Fields(v.Reason), " "))
		}
	}
	if r.spec.Test != nil {
		body = r.spec.Test(r.until)
	}
	body = "config := " + goValue(reflect.ValueOf(r.schedule()), true, true) + "\n" + body
	return "func TestSavedRun(t *testing.T) {\n\t" + strings.ReplaceAll(body, "\n", "\n\t") + "\n}\n"
}

// GoDuration returns a Go expression for a duration.
func GoDuration(d time.Duration) string {
	units := []time.Duration{time.Hour, time.Second, time.Millisecond, time.Microsecond, time.Nanosecond}
	names := []string{"Hour", "Second", "Millisecond", "Microsecond", "Nanosecond"}
	i := slices.IndexFunc(units, func(unit time.Duration) bool { return d%unit == 0 })
	return fmt.Sprintf("%d*time.%s", d/units[i], names[i])
}

// goValue returns a Go expression for a value of a Config. It leaves out zero fields.
// With spread, a struct's fields and a list's elements get a line each.
func goValue(v reflect.Value, typed, spread bool) string {
	if text := goConstructor(v); text != "" {
		return text
	}
	name := strings.ReplaceAll(v.Type().String(), "main.", "")
	var parts []string
	switch v.Kind() {
	case reflect.Interface:
		if v.IsNil() {
			return "nil"
		} else if k := v.Elem().Kind(); k != reflect.Struct && k != reflect.Slice && k != reflect.Map && k != reflect.Array {
			return strings.TrimPrefix(v.Elem().Type().String(), "main.") + "(" + goValue(v.Elem(), true, false) + ")"
		}
		return goValue(v.Elem(), true, false)
	case reflect.Pointer:
		return "new(" + goValue(v.Elem(), true, false) + ")"
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Field(i); !f.IsZero() && (f.Kind() != reflect.Slice || f.Len() > 0) {
				lists := spread && f.Kind() == reflect.Slice && f.Type().Elem().Kind() == reflect.Struct
				parts = append(parts, v.Type().Field(i).Name+": "+goValue(f, true, lists))
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			parts = append(parts, goValue(v.Index(i), false, false))
		}
	case reflect.Map:
		for it := v.MapRange(); it.Next(); {
			parts = append(parts, goValue(it.Key(), true, false)+": "+goValue(it.Value(), true, false))
		}
		slices.Sort(parts)
	default:
		if v.CanUint() {
			return fmt.Sprint(v.Uint())
		}
		return fmt.Sprintf("%#v", v)
	}
	if !typed {
		name = ""
	}
	if spread {
		return name + "{\n\t" + strings.ReplaceAll(strings.Join(parts, ",\n"), "\n", "\n\t") + ",\n}"
	}
	return name + "{" + strings.Join(parts, ", ") + "}"
}

// goConstructor returns the call that people would write for a value, if there is one.
func goConstructor(v reflect.Value) string {
	if !v.CanInterface() {
		return ""
	}
	call := func(name string, args ...any) string {
		texts := make([]string, len(args))
		for i, arg := range args {
			texts[i] = goValue(reflect.ValueOf(arg), true, false)
		}
		return "sim." + name + "(" + strings.Join(texts, ", ") + ")"
	}
	switch x := v.Interface().(type) {
	case time.Duration:
		return GoDuration(x)
	case sim.Law:
		switch {
		case reflect.DeepEqual(x, sim.Constant(x.A)):
			return call("Constant", x.A)
		case reflect.DeepEqual(x, sim.Uniform(x.A, x.B)):
			return call("Uniform", x.A, x.B)
		}
	case sim.Fault:
		name := map[sim.FaultKind]string{sim.FaultCrash: "Crash", sim.FaultRestart: "Restart", sim.FaultPause: "Pause", sim.FaultResume: "Resume"}[x.Kind]
		switch {
		case x.Step > 0 || x.Effects > 0 || x.Kept != nil:
		case name != "":
			return call(name, x.At, x.Node)
		case x.Kind == sim.FaultFire:
			return call("Fire", x.At, x.Node, x.Timer)
		case x.Kind == sim.FaultPartition:
			return call("Partition", x.At, x.A, x.B)
		case x.Kind == sim.FaultHeal && len(x.A) == 0:
			return call("Heal", x.At)
		case x.Kind == sim.FaultLink:
			return call("SetLink", x.At, x.A, x.B, *x.Link)
		}
	}
	return ""
}
