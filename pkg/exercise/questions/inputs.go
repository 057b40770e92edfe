package questions

import (
	"fmt"
	"slices"
)

// These are the functions' arguments as a failure describes them.
type (
	heard    Heard
	branches Branches
	sale     Sale
)

// longestList is how many elements of a list a failure shows.
const longestList = 12

func (h heard) String() string {
	if len(h.Answers) > longestList {
		return fmt.Sprintf("%d Answers and Liars %d", len(h.Answers), h.Liars)
	}
	return fmt.Sprintf("Answers %v and Liars %d", h.Answers, h.Liars)
}

func (b branches) String() string {
	return fmt.Sprintf("Mine with %s, and Theirs with %s", describe(b.Mine), describe(b.Theirs))
}

func describe(branch []Block) string {
	if len(branch) == 0 || len(branch) > longestList {
		return fmt.Sprint(len(branch), " blocks")
	}
	var work, payments []int
	for _, block := range branch {
		work, payments = append(work, block.Work), slices.Concat(payments, block.Payments)
	}
	return fmt.Sprintf("work %v and payments %v", work, payments)
}

func (s sale) String() string {
	if len(s.Risk) > longestList {
		return fmt.Sprintf("Value %.5g, PerBlock %.5g and %d risks that begin with %.3g", s.Value, s.PerBlock, len(s.Risk), s.Risk[:3])
	}
	return fmt.Sprintf("Value %.5g, PerBlock %.5g and Risk %.3g", s.Value, s.PerBlock, s.Risk)
}
