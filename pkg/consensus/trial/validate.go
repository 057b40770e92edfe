package trial

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// validate returns an error for the first field that makes no sense. Every function
// that runs a Service calls it first.
func (s Service) validate() error {
	switch {
	case s.New == nil:
		return errors.New("trial: Service.New is nil: give a function that makes a server")
	case s.Once != nil && s.Also != nil:
		return errors.New("trial: Service.Also is not checked with Once: check the World of the Report instead")
	case s.Once != nil:
		return cmp.Or(s.Once.validate(), s.validateProperties(builtIn[:4]))
	case s.Servers < 1:
		return fmt.Errorf("trial: Service.Servers is %d: use at least 1", s.Servers)
	case s.Others < 0:
		return fmt.Errorf("trial: Service.Others is %d: use a positive number, or 0 for none", s.Others)
	case s.Clients < 0:
		return fmt.Errorf("trial: Service.Clients is %d: use a positive number, or 0 for the default", s.Clients)
	case s.Operations < 0:
		return fmt.Errorf("trial: Service.Operations is %d: use a positive number, or 0 for the default", s.Operations)
	case s.Replies < 0 || s.Replies > s.nodes():
		return fmt.Errorf("trial: Service.Replies is %d: use 0 to %d, since each server's answer counts only once", s.Replies, s.nodes())
	}
	for _, id := range s.Faulty {
		if id < 0 || int(id) >= s.nodes() {
			return fmt.Errorf("trial: Service.Faulty contains %d, which is not a server: use IDs from 0 to %d", id, s.nodes()-1)
		}
	}
	if s.Also == nil { // which may offer further properties
		return cmp.Or(s.Weather.validate(), s.validateProperties(builtIn))
	}
	return s.Weather.validate()
}

func (o *Once) validate() error {
	switch {
	case o.Config == nil:
		return errors.New("trial: Once.Config is nil: give a function that returns the sim.Config for a seed")
	case len(o.Proposed) == 0:
		return errors.New("trial: Once.Proposed is empty: list the input of each server")
	case o.Length < 0:
		return fmt.Errorf("trial: Once.Length is %v: give the servers enough time to decide", o.Length)
	}
	return nil
}

func (w Weather) validate() error {
	if w.Drift < 0 {
		return errors.New("trial: Weather.Drift is negative: use a positive rate, which applies in both directions")
	}
	return cmp.Or(w.validateCounts(), probability("Loss", w.Loss), probability("Duplicate", w.Duplicate),
		probability("Reorder", w.Reorder), probability("Torn", w.Torn), probability("Lie", w.Lie))
}

func (w Weather) validateCounts() error {
	return cmp.Or(count("Crashes", w.Crashes), count("Pauses", w.Pauses), count("Cuts", w.Cuts), count("Most", w.Most),
		count("Steps", w.Steps), count("SlowNodes", w.SlowNodes), count("SlowDisks", w.SlowDisks), count("Flaps", w.Flaps))
}

func count(field string, n int) error {
	if n < 0 {
		return fmt.Errorf("trial: Weather.%s is negative: use 0 or more", field)
	}
	return nil
}

func probability(field string, p float64) error {
	if !(p >= 0 && p <= 1) { // NaN fails both comparisons
		return fmt.Errorf("trial: Weather.%s is %v: use a probability from 0 to 1", field, p)
	}
	return nil
}

// validateProperty returns an error unless the service is judged by the property.
// It needs a world that has run, since only the verdicts of Also name its properties.
func (s Service) validateProperty(property string, w *sim.World) error {
	var verdicts []check.Verdict
	if s.Once != nil {
		verdicts = s.Once.verdicts(w)
	} else {
		j := newJudge(s, w)
		verdicts = append(j.verdicts(Calm), j.also()...)
	}
	var known []string
	for _, v := range verdicts {
		if !slices.Contains(known, v.Property) {
			known = append(known, v.Property)
		}
	}
	if slices.Contains(known, property) {
		return nil
	}
	return fmt.Errorf("trial: this service is not judged by %q: choose from %s", property, strings.Join(known, ", "))
}
