// Package parallel does many pieces of work on all cores, with results that do
// not depend on how many there are: see [Each].
package parallel

import (
	"context"
	"runtime"
	"sync"
	"time"
)

// Each calls do with every number from 0 to total-1, on so many workers; 0: one
// for each core. After an error only lower numbers are still begun, and the
// error of the lowest is returned. When ctx ends, no more are begun. Done is
// how many calls were made.
//
// Tell, if not nil, hears how many are done: after each call, or after each
// millisecond's worth of shorter ones. Its calls do not overlap.
func Each(ctx context.Context, workers, total int, tell func(done, total int), do func(i int) error) (done int, err error) {
	if workers < 1 {
		workers = runtime.GOMAXPROCS(0)
	}
	p := &pool{workers: min(workers, total), total: total, tell: tell, failed: total}
	var wait sync.WaitGroup
	for range p.workers {
		wait.Go(func() {
			for b := p.next(ctx, block{}); b.first < b.end; b = p.next(ctx, b) {
				start := time.Now()
				for ; b.first+b.done < b.end && b.err == nil && ctx.Err() == nil; b.done++ {
					b.err = do(b.first + b.done)
				}
				b.took = time.Since(start)
			}
		})
	}
	wait.Wait()
	return p.done, p.err
}

// block is a worker's next numbers, from first to end-1. Of these, done were
// worked on, in the time took, the last of them with err.
type block struct {
	first, end, done int
	took             time.Duration
	err              error
}

// pool hands out the numbers in order.
type pool struct {
	workers, total int
	tell           func(done, total int)

	sync.Mutex
	given  int // numbers below this one are handed out
	done   int
	failed int // the lowest number with an error, which is err; total if there is none
	err    error
}

// next takes back a worker's last block and returns the next one, which is
// empty if there is nothing left to do. A worker begins with an empty one.
func (p *pool) next(ctx context.Context, last block) block {
	p.Lock()
	defer p.Unlock()
	if i := last.first + last.done - 1; last.err != nil && i < p.failed {
		p.failed, p.err = i, last.err
	}
	if p.done += last.done; p.tell != nil && last.done > 0 {
		p.tell(p.done, p.total)
	}
	first := p.given
	if first < p.failed && ctx.Err() == nil {
		p.given += p.size(last)
	}
	return block{first: first, end: p.given}
}

// size is how many numbers come next: as many as take a millisecond, going by
// the last block, but few when few are left, so that no worker waits long for
// another.
func (p *pool) size(last block) int {
	const most = 256
	size := 2 * (last.end - last.first)
	if last.done > 0 {
		each := last.took/time.Duration(last.done) + 1
		size = min(size, int(time.Millisecond/each))
	}
	return max(1, min(size, most, (p.total-p.given)/(4*p.workers)))
}
