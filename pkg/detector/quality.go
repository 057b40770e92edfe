package detector

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Quality is the quality of service of one process's opinion of another that
// was up all the time (Chen, Toueg and Aguilera 2002, section 2).
type Quality struct {
	// Mistakes is how many suspicions began.
	Mistakes int
	// Recurrence is the mean time from one mistake's beginning to the next
	// one's. With fewer than two mistakes it is sim.Never, or 0 if the opinion
	// is still wrong at the end.
	Recurrence time.Duration
	// Duration is the mean length of those mistakes that ended. If none has, it
	// is 0, or sim.Never if the opinion is still wrong at the end.
	Duration time.Duration
	// Accuracy is the share of the time in which the opinion was right.
	Accuracy float64
}

// QualityOf judges the opinion that by has of the process of, between two
// moments of true time. Before its first output a process suspects, if
// trusted is false, or trusts.
func QualityOf(outs []sim.Out, by, of sim.ID, trusted bool, from, to time.Duration) Quality {
	var q Quality
	var wrong, ended, began, first, last time.Duration
	over := 0
	change := func(at time.Duration, trusts bool) {
		switch {
		case trusts == trusted || at >= to:
			return
		case trusts && at > from:
			wrong += at - max(from, began)
			if began >= from && q.Mistakes > 0 {
				ended, over = ended+at-began, over+1
			}
		case !trusts:
			began = at
			if at >= from {
				if q.Mistakes++; q.Mistakes == 1 {
					first = at
				}
				last = at
			}
		}
		trusted = trusts
	}
	for _, out := range outs {
		if trusts, about := opinion(out.Value); out.Node == by && about == of {
			change(out.At, trusts)
		}
	}
	if !trusted {
		wrong += to - max(from, began)
	}
	if q.Mistakes > 1 {
		q.Recurrence = (last - first) / time.Duration(q.Mistakes-1)
	} else if trusted {
		q.Recurrence = sim.Never
	}
	if over > 0 {
		q.Duration = ended / time.Duration(over)
	} else if !trusted {
		q.Duration = sim.Never
	}
	q.Accuracy = 1 - wrong.Seconds()/(to-from).Seconds()
	return q
}

// nobody is who an output is about that is no opinion.
const nobody sim.ID = -3

// opinion is what an output says of whom.
func opinion(v any) (trusts bool, of sim.ID) {
	switch v := v.(type) {
	case Trust:
		return true, v.Of
	case Suspect:
		return false, v.Of
	case Failed:
		return false, v.Of
	}
	return false, nobody
}

// DetectionOf is T_D: how long after its crash the process of is suspected by
// by for good; 0 if it was suspected already. It is false if by trusts it in
// the end.
func DetectionOf(outs []sim.Out, by, of sim.ID, crash time.Duration) (time.Duration, bool) {
	since, trusted := time.Duration(0), false
	for _, out := range outs {
		if trusts, about := opinion(out.Value); out.Node == by && about == of {
			if trusted != trusts {
				since = out.At
			}
			trusted = trusts
		}
	}
	return max(0, since-crash), !trusted
}
