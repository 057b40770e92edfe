package trial

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Awaited says whether a property is judged when a run is over, since what is
// missing may still come.
func Awaited(property string) bool {
	return property == "termination" || property == check.BroadcastAgreement
}

// Node makes the node of a server, of another process or of a client, for a
// world that is not driven by Run.
func (s Service) Node(id sim.ID) sim.Node {
	if s.Once != nil {
		return s.New(id)
	}
	return s.filled().node(id)
}

// Now judges a world of the service as it stands, by all properties but those
// that are awaited. Their reasons have commands as say writes them.
func (s Service) Now(w *sim.World, say func(command any) string) []check.Verdict {
	var verdicts []check.Verdict
	if s.Once != nil {
		verdicts = s.Once.verdicts(w)
	} else {
		j := newJudge(s.filled(), w)
		j.say = say
		j.follow()
		verdicts = []check.Verdict{j.agreement, j.validity, j.integrity, j.service.linearizable(sim.Operations(w.Outputs()))}
		if s.Also != nil { // a broadcast's validity is that it is delivered at last
			also := slices.DeleteFunc(s.Also(w), func(v check.Verdict) bool { return v.Property == check.BroadcastValidity })
			verdicts = append(verdicts, also...)
		}
	}
	return slices.DeleteFunc(verdicts, func(v check.Verdict) bool { return Awaited(v.Property) })
}
