package lesson

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Names returns n names, which begin with the given ones. The others consist of the prefix and
// their position, so Names(3, "S") is S1, S2 and S3.
func Names(n int, prefix string, first ...string) (names []string) {
	for i := range n {
		if i < len(first) {
			names = append(names, first[i])
		} else {
			names = append(names, fmt.Sprint(prefix, i+1))
		}
	}
	return names
}

// IDs returns the IDs from the first up to, but not including, the end.
func IDs(first, end int) (ids sim.Group) {
	for id := first; id < end; id++ {
		ids = append(ids, sim.ID(id))
	}
	return ids
}

// CutOff returns a partition between some of n nodes and all the others, so that no node is left
// to connect the two sides.
func CutOff(at time.Duration, n int, some ...sim.ID) sim.Fault {
	cut := director.Cut(n, some...)
	cut.At = at
	return cut
}

// Requests returns a request with the message for each of the receivers.
func Requests(at time.Duration, message any, to ...sim.ID) (requests []sim.Request) {
	for _, id := range to {
		requests = append(requests, sim.Request{When: sim.When{At: at}, To: id, Message: message})
	}
	return requests
}
