package parallel

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"
)

// TestEachNumberOnce: every number is worked on once, and tell hears of all of
// them in rising order.
func TestEachNumberOnce(t *testing.T) {
	for _, total := range []int{0, 1, 7, 5000} {
		for _, workers := range []int{0, 1, 8} {
			calls, told := make([]atomic.Int32, total), 0
			done, err := Each(t.Context(), workers, total, func(done, all int) {
				if done <= told || all != total {
					t.Errorf("told of %d of %d after %d of %d", done, all, told, total)
				}
				told = done
			}, func(i int) error { calls[i].Add(1); return nil })
			if done != total || told != total || err != nil {
				t.Errorf("%d numbers, %d workers: %d done, %d told, %v", total, workers, done, told, err)
			}
			for i := range calls {
				if n := calls[i].Load(); n != 1 {
					t.Fatalf("%d numbers, %d workers: %d was worked on %d times", total, workers, i, n)
				}
			}
		}
	}
}

func TestTheLowestErrorCounts(t *testing.T) {
	for range 50 {
		done, err := Each(t.Context(), 8, 10_000, nil, func(i int) error {
			if i == 300 {
				time.Sleep(time.Millisecond) // later ones fail before it
			}
			if i >= 300 {
				return fmt.Errorf("%d", i)
			}
			return nil
		})
		if err == nil || err.Error() != "300" || done < 301 || done == 10_000 {
			t.Fatalf("%d done, error %v", done, err)
		}
	}
}

func TestNothingBeginsAfterTheEnd(t *testing.T) {
	ctx, stop := context.WithCancelCause(t.Context())
	done, err := Each(ctx, 1, 1000, nil, func(i int) error {
		if i == 10 {
			stop(errors.New("enough"))
		}
		return nil
	})
	if done != 11 || err != nil {
		t.Errorf("%d done, error %v; want 11 and none", done, err)
	}
}
