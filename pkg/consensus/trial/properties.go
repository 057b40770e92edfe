package trial

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// judged returns those of the verdicts that Service.Properties asks for.
func (s *Service) judged(verdicts []check.Verdict) []check.Verdict {
	if len(s.Properties) == 0 {
		return verdicts
	}
	for _, v := range verdicts {
		if s.offered != nil && !slices.Contains(*s.offered, v.Property) {
			*s.offered = append(*s.offered, v.Property)
		}
	}
	return slices.DeleteFunc(slices.Clone(verdicts), func(v check.Verdict) bool { return !slices.Contains(s.Properties, v.Property) })
}

// awaits says whether a property may be judged that needs a run to wait for its end.
func (s *Service) awaits() bool {
	return len(s.Properties) == 0 || slices.ContainsFunc(s.Properties, func(name string) bool {
		return Awaited(name) || s.Also != nil && (name == check.BroadcastValidity || !slices.Contains(builtIn, name))
	})
}

// builtIn are the properties by which every service is judged.
var builtIn = []string{check.Agreement, check.Validity, check.Integrity, check.Termination, "linearizability"}

// validateProperties returns an error if Service.Properties has a name that is not offered,
// since a misspelt property would always seem to hold.
func (s Service) validateProperties(offered []string) error {
	for _, name := range s.Properties {
		if !slices.Contains(offered, name) {
			return fmt.Errorf("trial: Service.Properties has %q, by which no run is judged: choose from %s", name, strings.Join(offered, ", "))
		}
	}
	return nil
}

// failure is the error of a run whose verdicts are not all passes.
type failure struct {
	text     string
	verdicts []check.Verdict
}

func (f *failure) Error() string { return f.text }

// unmet returns those of the verdicts that are not passes as an error, or nil.
func unmet(verdicts []check.Verdict) error {
	wrong := slices.DeleteFunc(slices.Clone(verdicts), check.Verdict.Passed)
	if len(wrong) == 0 {
		return nil
	}
	return &failure{strings.Join(convert.All(wrong, check.Verdict.String), " "), wrong}
}

// byProperty is the explore.System.Properties of a trial. A check that gave up is counted
// apart from one that found a violation, so that it cannot hide it.
func byProperty(err error) map[string]error {
	var f *failure
	if !errors.As(err, &f) {
		return map[string]error{"panic or misuse": err}
	}
	parts := map[string]error{}
	for _, v := range slices.Backward(f.verdicts) {
		name := v.Property
		if v.Outcome == check.Unknown {
			name += " (unknown)"
		}
		parts[name] = errors.New(v.String())
	}
	return parts
}
