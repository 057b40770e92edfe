package trial_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// decider decides on 1 at once.
type decider struct{}

func (decider) Start(env sim.Env)            { env.Output(1) }
func (decider) Receive(sim.Env, sim.ID, any) {}
func (decider) Timer(sim.Env, string)        {}

func decision() trial.Service {
	return trial.Service{New: func(sim.ID) sim.Node { return decider{} }, Once: &trial.Once{
		Config: func(uint64) sim.Config { return sim.Config{Nodes: 1} }, Proposed: []any{1}, Length: time.Second}}
}

// errorsOf returns the error of each function that runs a service.
func errorsOf(t *testing.T, s trial.Service) map[string]error {
	c, errs := trial.Fair.Config(1, 1, 3), map[string]error{}
	_, errs["Run"] = trial.Run(s, 1)
	_, errs["Recorded"] = trial.Recorded(s, 1)
	_, errs["Replay"] = trial.Replay(s, c)
	_, errs["Search"] = trial.Search(t.Context(), explore.Options{Runs: 1, Aim: true}, s)
	_, errs["Story"] = trial.Story(s, c, "")
	_, _, errs["Moment"] = trial.Moment(s, 1, "agreement")
	return errs
}

func TestInvalidServices(t *testing.T) {
	for want, change := range map[string]func(*trial.Service){
		"Service.New is nil: give":    func(s *trial.Service) { *s = trial.Service{} },
		"Service.New is nil":          func(s *trial.Service) { *s = decision(); s.New = nil },
		"Service.Servers is 0":        func(s *trial.Service) { s.Servers = 0 },
		"Service.Others is -1":        func(s *trial.Service) { s.Others = -1 },
		"Service.Clients is -1":       func(s *trial.Service) { s.Clients = -1 },
		"Service.Operations is -1":    func(s *trial.Service) { s.Operations = -1 },
		"Service.Replies is -1":       func(s *trial.Service) { s.Replies = -1 },
		"Service.Replies is 4":        func(s *trial.Service) { s.Servers, s.Replies = 3, 4 },
		"Service.Faulty contains 1":   func(s *trial.Service) { s.Faulty = sim.Group{0, 1} },
		"Service.Faulty contains -1":  func(s *trial.Service) { s.Faulty = sim.Group{-1} },
		"Weather.Crashes is negative": func(s *trial.Service) { s.Weather.Crashes = -1 },
		"Weather.Most is negative":    func(s *trial.Service) { s.Weather.Most = -1 },
		"Weather.Flaps is negative":   func(s *trial.Service) { s.Weather.Flaps = -1 },
		"Weather.Drift is negative":   func(s *trial.Service) { s.Weather.Drift = -1 },
		"Weather.Loss is 2":           func(s *trial.Service) { s.Weather.Loss = 2 },
		"Weather.Lie is NaN":          func(s *trial.Service) { s.Weather.Lie = math.NaN() },
		"Once.":                       func(s *trial.Service) { s.Once = &trial.Once{} },
		"Once.Proposed is empty":      func(s *trial.Service) { *s = decision(); s.Once.Proposed = nil },
		"Once.Length is -1ns":         func(s *trial.Service) { *s = decision(); s.Once.Length = -1 },
	} {
		s := service(sole{})
		change(&s)
		for name, err := range errorsOf(t, s) {
			if !strings.HasPrefix(fmt.Sprint(err), "trial: "+want) {
				t.Errorf("%s: got %v, want %s", name, err, want)
			}
		}
	}
}

func TestUnusualServicesAreAccepted(t *testing.T) {
	for name, change := range map[string]func(*trial.Service){
		"all servers must reply": func(s *trial.Service) { s.Replies = 1 },
		"a master that lies":     func(s *trial.Service) { s.Others, s.Faulty = 1, sim.Group{1} },
		"the highest loss":       func(s *trial.Service) { s.Weather.Loss = 1 },
		"fields ignored by Once": func(s *trial.Service) { *s = decision(); s.Replies = 9 },
		"an instant decision":    func(s *trial.Service) { *s = decision(); s.Once.Length = 0 },
	} {
		s := service(sole{})
		change(&s)
		if _, err := trial.Run(s, 1); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	s := decision()
	s.Once.Config = nil
	if r, err := trial.Replay(s, sim.Config{Nodes: 1}); err != nil || r.Err() != nil || s.Once.Config != nil {
		t.Errorf("Replay without Once.Config: %v, %v", err, r.Err())
	}
}

func TestConfigExplainsItsPanic(t *testing.T) {
	for _, c := range []struct {
		weather trial.Weather
		servers int
		want    string
	}{
		{trial.Hurricane, 0, "trial: the argument servers of Weather.Config is 0: use at least 1"},
		{trial.Weather{Cuts: -1}, 3, "trial: Weather.Cuts is negative: use 0 or more"},
	} {
		func() {
			defer func() {
				if got := recover(); got != c.want {
					t.Errorf("got %v, want %s", got, c.want)
				}
			}()
			c.weather.Config(1, c.servers, 0)
		}()
	}
}

func TestUnknownProperties(t *testing.T) {
	fair := service(sole{})
	fair.Also = func(*sim.World) []check.Verdict { return []check.Verdict{{Property: "fairness", Outcome: check.Holds}} }
	const four = "agreement, validity, integrity, termination"
	for _, c := range []struct {
		service         trial.Service
		property, known string // known is empty if the property is one of the service's
	}{
		{service(sole{}), "linearisability", four + ", linearizability"},
		{fair, "Fairness", four + ", linearizability, fairness"},
		{decision(), "linearizability", four},
		{fair, "fairness", ""},
		{decision(), "agreement", ""},
	} {
		r, err := trial.Run(c.service, 1)
		if err != nil {
			t.Fatal(err)
		}
		_, _, moment := trial.Moment(c.service, 1, c.property)
		_, story := trial.Story(c.service, r.World.Schedule(), c.property)
		want := fmt.Sprintf("trial: this service is not judged by %q: choose from %s", c.property, c.known)
		wantMoment := want
		if c.known == "" || c.service.Also != nil { // Also may name a property only when it is violated
			wantMoment = "<nil>"
		}
		if fmt.Sprint(moment) != wantMoment || c.known != "" && fmt.Sprint(story) != want ||
			c.known == "" && !strings.Contains(fmt.Sprint(story), "does not violate") {
			t.Errorf("%s: Moment says %v, Story says %v", c.property, moment, story)
		}
	}
}

// TestShortRunKnowsTermination: a run that ends at its violation has no verdict on
// termination, but the name is still valid.
func TestShortRunKnowsTermination(t *testing.T) {
	found, _ := trial.Search(t.Context(), explore.Options{Runs: 10, Aim: true}, twice)
	if _, err := trial.Story(twice, found.Schedule, "termination"); found.Schedule.Budget.Time == 0 || !strings.Contains(fmt.Sprint(err), "does not violate") {
		t.Error(found.Schedule.Budget, err)
	}
}

func TestOnceRefusesPropertiesThatItWouldNotCheck(t *testing.T) {
	s := trial.Service{New: func(sim.ID) sim.Node { return decider{} }, Once: &trial.Once{}}
	s.Also = func(*sim.World) []check.Verdict { return nil }
	if _, err := trial.Run(s, 1); err == nil || !strings.Contains(err.Error(), "Also is not checked") {
		t.Errorf("got %v", err)
	}
}
