// Package course knows every exercise of the course.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package course

import (
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/adversary"
	"github.com/faultline-go/faultline/pkg/exercise/byzantine"
	"github.com/faultline-go/faultline/pkg/exercise/capregister"
	"github.com/faultline-go/faultline/pkg/exercise/certificate"
	"github.com/faultline-go/faultline/pkg/exercise/clocksync"
	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/exercise/coin/ledger"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/exercise/crdt"
	"github.com/faultline-go/faultline/pkg/exercise/doublespend"
	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/exercise/failover"
	"github.com/faultline-go/faultline/pkg/exercise/failureclasses"
	"github.com/faultline-go/faultline/pkg/exercise/failuredetector"
	"github.com/faultline-go/faultline/pkg/exercise/finality"
	"github.com/faultline-go/faultline/pkg/exercise/generals"
	"github.com/faultline-go/faultline/pkg/exercise/gossiping"
	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/exercise/lightclient"
	"github.com/faultline-go/faultline/pkg/exercise/locking"
	"github.com/faultline-go/faultline/pkg/exercise/longestchain"
	"github.com/faultline-go/faultline/pkg/exercise/measuring"
	"github.com/faultline-go/faultline/pkg/exercise/questions"
	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/exercise/raftlog"
	"github.com/faultline-go/faultline/pkg/exercise/raftrecovery"
	"github.com/faultline-go/faultline/pkg/exercise/selfishmining"
	"github.com/faultline-go/faultline/pkg/exercise/synod"
	"github.com/faultline-go/faultline/pkg/exercise/totalorder"
	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/exercise/warmup"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
)

// Exercises are all that there are, in the order of their names.
var Exercises = []*exercise.Exercise{
	quiz.Practice,
	warmup.Exercise,
	failuredetector.Exercise,
	exactlyonce.Exercise,
	clocksync.Exercise,
	lamportclock.Exercise,
	vectorclock.Exercise,
	failureclasses.Exercise,
	capregister.Exercise,
	generals.Exercise,
	byzantine.Exercise,
	synod.Exercise,
	raftelection.Exercise,
	raftlog.Exercise,
	raftrecovery.Exercise,
	certificate.Exercise,
	locking.Exercise,
	longestchain.Exercise,
	doublespend.Exercise,
	selfishmining.Exercise,
	lightclient.Exercise,
	finality.Exercise,
	measuring.Exercise,
	failover.Exercise,
	adversary.Exercise,
	totalorder.Exercise,
	crdt.Exercise,
	gossiping.Exercise,
	questions.Exercise,
	ledger.Exercise,
	fullnode.Exercise,
	wallet.Exercise,
}
