package main

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/simtest"
)

func TestBank(t *testing.T) {
	simtest.Check(t, spec(true))
}

func TestBankInAllRuns(t *testing.T) {
	all := spec(true)
	all.Exhaustive = &simtest.Bounds{Timers: 5}
	simtest.Check(t, all)
}
