package play

import (
	"testing"
	"time"
)

// TestExpect: the first wrong answer is the problem, and no time passes after it.
func TestExpect(t *testing.T) {
	o := on(t, &Cast{}, func(s *Stage) *Problem {
		if got := s.Ask(1, greeting{1}); got != (greeting{2}) {
			t.Errorf("the answer is %v", got)
		}
		small := func(answer any) bool { return answer.(greeting).N < 10 }
		s.Expect(1, greeting{5}, greeting{6}, "a", "6 follows 5")
		s.Expect(1, greeting{5}, small, "b", "5 is small")
		if s.Problem != nil {
			t.Errorf("right answers are a problem: %s", s.Problem.Message)
		}
		s.Expect(1, greeting{9}, small, "c", "all answers are small")
		wrong := s.Now()
		s.Expect(1, greeting{9}, greeting{1}, "d", "1 follows 9")
		s.Run(time.Second)
		if s.Now() != wrong {
			t.Error("time went on after a problem")
		}
		return s.Problem
	})
	if o.Symptom != "c" || o.Message != "n0 answered greeting{N:9} from n1 with greeting{N:10}, although all answers are small." {
		t.Errorf("the outcome is %+v", o)
	}
}
