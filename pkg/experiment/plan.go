package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// plan describes the job that a file belongs to. It is in the first line of a shard's file
// and of an unfinished file, so that a reader knows which runs are missing.
type plan struct {
	Runs  int         `json:"runs"`
	Seed  uint64      `json:"seed"`
	Set   Set         `json:"set,omitempty"`
	Sweep []planAxis  `json:"sweep,omitempty"`
	Shard shard.Shard `json:"shard,omitzero"`
	Code  string      `json:"code,omitempty"`
	// Derived has each point's value of the parameters whose defaults were computed from others.
	Derived map[string][]float64 `json:"derived,omitempty"`

	source string    // the file that it was read from
	points [][]Value // set by resolve
}

type planAxis struct {
	Param  string `json:"param"`
	Values []any  `json:"values"`
}

// newPlan describes a job that has been checked, and whose Runs are filled in.
func newPlan(j Job, points [][]Value, s shard.Shard, code string) *plan {
	p := &plan{Runs: j.Runs, Seed: j.Seed, Set: Set{}, Shard: s, Code: code, points: points}
	for name := range j.Set {
		p.Set[name] = points[0][Must(j.Experiment.param(name))]
	}
	for _, axis := range j.Axes {
		param := j.Experiment.Params[Must(j.Experiment.param(axis.Param))]
		p.Sweep = append(p.Sweep, planAxis{axis.Param, convert.All(axis.Values, func(v any) any { return Must(param.of(v)) })})
	}
	p.Derived = map[string][]float64{}
	for i, param := range j.Experiment.Params {
		if param.follow != nil && !p.gives(param.Name) {
			p.Derived[param.Name] = convert.All(points, func(values []Value) float64 { return values[i].Number })
		}
	}
	return p
}

// gives reports whether the job sets or sweeps a parameter.
func (p *plan) gives(param string) bool {
	_, set := p.Set[param]
	return set || slices.ContainsFunc(p.Sweep, func(a planAxis) bool { return a.Param == param })
}

func (p *plan) job(e *Experiment) Job {
	return Job{Experiment: e, Set: p.Set, Runs: p.Runs, Seed: p.Seed, Axes: convert.All(p.Sweep, func(a planAxis) Axis { return Axis(a) })}
}

// resolve checks a plan that was read, and computes its points. Defaults may have changed since
// it was written, so they come from the plan and from the values of one of its runs.
func (p *plan) resolve(e *Experiment, run []Value) (err error) {
	if p.Runs < 1 {
		return fmt.Errorf("its job has %d runs", p.Runs)
	}
	if p.Set == nil {
		p.Set = Set{}
	}
	for i, param := range e.Params {
		if param.Same == "" && !p.gives(param.Name) {
			p.Set[param.Name] = run[i]
		}
	}
	if p.points, err = p.job(e).points(); err != nil {
		return err
	}
	for i, param := range e.Params {
		derived := p.Derived[param.Name]
		if derived != nil && len(derived) != len(p.points) {
			return fmt.Errorf("its job has %d points, but %d values of %s", len(p.points), len(derived), param.Name)
		}
		for point, x := range derived {
			p.points[point][i] = Value{Number: x}
		}
	}
	return nil
}

func (p *plan) total() int { return len(p.points) * p.Runs }

// difference says how another plan's runs or number of shards differ, or returns "".
func (p *plan) difference(e *Experiment, other *plan) string {
	var parts []string
	differ := func(what string, a, b any) {
		if a != b {
			parts = append(parts, fmt.Sprintf("%s%v instead of %v", what, a, b))
		}
	}
	differ("--runs ", p.Runs, other.Runs)
	differ("--seed ", p.Seed, other.Seed)
	differ("a number of shards of ", max(p.Shard.Count, 1), max(other.Shard.Count, 1))
	if len(p.points) != len(other.points) {
		parts = append(parts, fmt.Sprintf("%d points instead of %d", len(p.points), len(other.points)))
		return strings.Join(parts, ", ")
	}
	for i, values := range p.points {
		if !slices.Equal(values, other.points[i]) {
			for k, param := range e.Params {
				differ(param.Name+"=", values[k], other.points[i][k])
			}
			break
		}
	}
	return strings.Join(parts, ", ")
}

// absent returns a clause that names the runs of the whole job that the merger lacks, or "".
func (p *plan) absent(m *merger) string {
	count := max(p.Shard.Count, 1)
	has, owns := make([]int, count+1), make([]int, count+1)
	for i, values := range p.points {
		point := m.points[keyOf(values)]
		for run := range p.Runs {
			index := shard.Of(i*p.Runs+run, count)
			if owns[index]++; point != nil && point.rows[p.Seed+uint64(run)] != nil {
				has[index]++
			}
		}
	}
	var missing []int
	var parts []string
	for index := 1; index <= count; index++ {
		switch {
		case has[index] == owns[index]:
		case p.Shard.Count == 0:
			return fmt.Sprintf("it has %d of %d runs", has[index], owns[index])
		case has[index] == 0:
			missing = append(missing, index)
		default:
			parts = append(parts, fmt.Sprintf("shard %d/%d has only %d of its %d runs", index, count, has[index], owns[index]))
		}
	}
	if missing != nil {
		parts = slices.Insert(parts, 0, shard.Missing(missing, count))
	}
	return strings.Join(parts, ", ")
}
