// Package freeport finds a port for a server that a test starts as another process.
package freeport

import (
	"fmt"
	"math/rand/v2"
	"net"
)

// The range lies below the ephemeral ports of Linux, macOS and Windows. A server takes seconds
// to bind its port, and meanwhile the system could give an ephemeral one to another process.
const (
	first = 20000
	last  = 32767
)

// Find returns a port that is free on 127.0.0.1. It chooses at random, because tests that
// start at the same time would all find the same first port free.
func Find() (int, error) {
	return between(first, last)
}

func between(low, high int) (int, error) {
	var refusal error
	for range 100 {
		port := low + rand.IntN(high-low+1)
		listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
		if err == nil {
			return port, listener.Close()
		}
		refusal = err
	}
	return 0, fmt.Errorf("found no free port from %d to %d: %w", low, high, refusal)
}
