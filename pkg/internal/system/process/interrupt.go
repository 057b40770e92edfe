// Package process ends this program and its child processes when the user interrupts it.
package process

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

const (
	// echo is the time within which signals count as one. A program that has started this one may
	// pass on the Ctrl+C that the terminal has also sent.
	echo = 200 * time.Millisecond
	// patience is the time after which the user learns of the second Ctrl+C.
	patience = 2 * time.Second
	// grace is the time that an interrupted program has to end by itself.
	grace = 15 * time.Second
	// interrupted is the exit code with which shells report Ctrl+C.
	interrupted = 130
)

// Interruptible returns a context that Ctrl+C or SIGTERM cancels. If the program does not call
// stop soon after that, or if a second signal arrives, it is ended with its child processes.
func Interruptible() (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	signals, stopped := make(chan os.Signal, 1), make(chan struct{})
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	go func() {
		select {
		case <-stopped:
			return
		case <-signals:
		}
		cancel()
		if !awaitStop(stopped, signals) {
			killDescendants(os.Getpid())
			os.Exit(interrupted)
		}
	}()
	return ctx, func() {
		signal.Stop(signals)
		close(stopped)
		cancel()
	}
}

// awaitStop reports whether the program has stopped before a second signal or the end of its grace.
func awaitStop(stopped <-chan struct{}, signals <-chan os.Signal) bool {
	first, hint, end := time.Now(), time.After(patience), time.After(grace)
	for {
		select {
		case <-stopped:
			return true
		case <-hint:
			fmt.Fprintln(os.Stderr, "Still stopping. Press Ctrl+C again to end immediately.")
		case <-signals:
			if time.Since(first) > echo {
				return false
			}
		case <-end:
			return false
		}
	}
}
