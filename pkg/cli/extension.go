package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// Extension lists what a program adds to Faultline's experiments, protocols and mutants.
// Names consist of lower-case letters, digits and dashes, and must differ from Faultline's.
type Extension struct {
	// Experiments are offered by run and trace.
	Experiments []*experiment.Experiment
	// Protocols are offered by play and replay, under their keys.
	Protocols map[string]trial.Service
	// Mutants are offered by zoo, play and replay. A mutant's Protocol is a key of Protocols,
	// which then provides the default for Right, or one of Faultline's protocols. If its
	// Seed is 0, MainWith looks for a seed and names it in an error.
	Mutants []zoo.Mutant
}

// MainWith is [Main] for a user's own program. It offers the commands run, trace, zoo, play
// and replay, with the extension's definitions beside Faultline's. If a definition is
// incomplete or its name is taken, it prints an error and returns 2. Calls must not overlap.
func MainWith(x Extension, args []string, stdout, stderr io.Writer) int {
	defer uninstall()
	if err := x.install(); err != nil {
		return exitCode(err, stderr)
	}
	root := rootWith([]func() *cobra.Command{newPlay, newReplay, newRun, newTrace, newZoo})
	root.Short = "Runs this program's experiments, protocols and mutants, and Faultline's"
	return execute(root, args, stdout, stderr)
}

// install checks the definitions, and adds them to the lists in which names are looked up.
func (x Extension) install() error {
	for i, e := range x.Experiments {
		if err := checkOwnExperiment(e); err != nil {
			return fmt.Errorf("cli.Extension.Experiments[%d]: %w", i, err)
		}
		experiment.Own = append(experiment.Own, e)
	}
	for _, name := range slices.Sorted(maps.Keys(x.Protocols)) {
		s := x.Protocols[name]
		if err := checkOwnProtocol(name, s); err != nil {
			return fmt.Errorf("cli.Extension.Protocols[%q]: %w", name, err)
		}
		game.Own = append(game.Own, game.Setup{Name: name, Property: mainProperty(s), Service: s})
	}
	for i, m := range x.Mutants {
		if right, found := x.Protocols[m.Protocol]; found && m.Right.New == nil {
			m.Right = right
		}
		if err := x.checkMutant(m); err != nil {
			return fmt.Errorf("cli.Extension.Mutants[%d]: %w", i, err)
		}
		zoo.Own = append(zoo.Own, m)
	}
	return nil
}

func uninstall() {
	experiment.Own = nil
	game.Own = nil
	zoo.Own = nil
}

// mainProperty returns the property that a player is asked to break.
func mainProperty(s trial.Service) string {
	property := "linearizability"
	if s.Once != nil {
		property = "agreement"
	}
	i := slices.IndexFunc(s.Properties, func(p string) bool { return !trial.Awaited(p) })
	if i >= 0 && !slices.Contains(s.Properties, property) {
		return s.Properties[i]
	}
	return property
}

func checkOwnName(name string) error {
	if !regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`).MatchString(name) {
		return fmt.Errorf("the name is %q: use lower-case letters, digits and dashes, as in my-store", name)
	}
	return nil
}

func checkOwnExperiment(e *experiment.Experiment) error {
	if e == nil {
		return errors.New("it is nil: give an experiment")
	}
	if err := checkOwnName(e.Name); err != nil {
		return err
	}
	switch {
	case slices.Contains(experimentNames(), e.Name):
		return fmt.Errorf("there is already an experiment called %s: choose another name, such as my-%[1]s", e.Name)
	case e.Perform == nil:
		return fmt.Errorf("%s has no Perform: give the function that makes one run", e.Name)
	case e.Runs < 1:
		return fmt.Errorf("%s has %d Runs: give the default number of runs, such as 100", e.Name, e.Runs)
	case len(e.Metrics) == 0:
		return fmt.Errorf("%s has no Metrics: list what a run measures", e.Name)
	}
	for i, m := range e.Metrics {
		if m.Name == "" || slices.ContainsFunc(e.Metrics[:i], func(other experiment.Metric) bool { return other.Name == m.Name }) {
			return fmt.Errorf("%s.Metrics[%d] is called %q: give each metric a name of its own", e.Name, i, m.Name)
		}
	}
	for i, p := range e.Params {
		if err := checkOwnParam(p, e.Params[:i]); err != nil {
			return fmt.Errorf("%s.Params[%d]: %w", e.Name, i, err)
		}
	}
	return nil
}

func checkOwnParam(p experiment.Param, earlier []experiment.Param) error {
	isEarlier := func(name string) bool {
		return slices.ContainsFunc(earlier, func(other experiment.Param) bool { return other.Name == name })
	}
	switch {
	case p.Name == "" || isEarlier(p.Name):
		return fmt.Errorf("it is called %q: give each parameter a name of its own", p.Name)
	case p.Same != "" && !isEarlier(p.Same):
		return fmt.Errorf("its Same is %q: name an earlier parameter", p.Same)
	case p.Kind == experiment.Choice && len(p.Choices) == 0:
		return fmt.Errorf("%s has no Choices: list them, with the default first", p.Name)
	case p.Kind != experiment.Choice && p.Same == "" && !(p.Min <= p.Default && p.Default <= p.Max):
		return fmt.Errorf("the Default of %s is %v, outside its range from %v to %v: set Min and Max", p.Name, p.Default, p.Min, p.Max)
	}
	return nil
}

func checkOwnProtocol(name string, s trial.Service) error {
	if err := checkOwnName(name); err != nil {
		return err
	}
	if slices.ContainsFunc(zoo.All(), func(m zoo.Mutant) bool { return m.Name == name }) || protocols.Find(name).Name != "" {
		return fmt.Errorf("there is already a protocol or a mutant called %s: choose another name, such as my-%[1]s", name)
	}
	return checkOwnService("the service", s)
}

// checkOwnService checks what a game needs in order to start. Package trial checks the rest.
func checkOwnService(what string, s trial.Service) error {
	switch {
	case s.New == nil:
		return fmt.Errorf("%s has no New: give a function that makes a server", what)
	case s.Once == nil && s.Servers < 1:
		return fmt.Errorf("%s has %d Servers: use at least 1", what, s.Servers)
	case s.Once != nil && len(s.Once.Proposed) == 0:
		return fmt.Errorf("%s has no Once.Proposed: list the input of each server", what)
	}
	return nil
}

func (x Extension) checkMutant(m zoo.Mutant) error {
	if err := checkOwnName(m.Name); err != nil {
		return err
	}
	name := m.FullName()
	_, known := x.Protocols[m.Protocol]
	switch {
	case !known && protocols.Find(m.Protocol).Name == "":
		return fmt.Errorf("the Protocol of %s is %q: name a key of Protocols, or one of Faultline's protocols", m.Name, m.Protocol)
	case slices.ContainsFunc(zoo.All(), func(other zoo.Mutant) bool { return other.FullName() == name }):
		return fmt.Errorf("there is already a mutant called %s: choose another name", name)
	case m.Story == "":
		return fmt.Errorf("%s has no Story: describe its mistake in a sentence", name)
	case m.Property == "":
		return fmt.Errorf("%s has no Property: name the one that it violates, such as linearizability", name)
	}
	if err := checkOwnService("the Service of "+name, m.Service); err != nil {
		return err
	}
	if err := checkOwnService("the Right of "+name, m.Right); err != nil {
		return err
	}
	if m.Seed == 0 {
		return suggestSeed(m)
	}
	return nil
}

// suggestSeed returns the error for a mutant without a seed.
func suggestSeed(m zoo.Mutant) error {
	const runs = 1000
	if _, err := trial.Run(m.Service, 1); err != nil {
		return fmt.Errorf("%s cannot be run: %w", m.FullName(), err)
	}
	seed, err := m.Hunt(context.Background(), runs)
	if err != nil {
		return fmt.Errorf("%s has no Seed, and with none of the first %d does it violate %s while Right passes: check its Property, or try more seeds with its method Hunt", m.FullName(), runs, m.Property)
	}
	return fmt.Errorf("%s has no Seed: set it to %d, the lowest seed that shows the mistake", m.FullName(), seed)
}
