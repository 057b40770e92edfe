package converse

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Diary is an application whose commands are words. It outputs what its log
// delivers.
type Diary struct{ Words []string }

// Deliver notes a command and outputs it.
func (a *Diary) Deliver(env sim.Env, e consensus.Entry) {
	word := "no-op"
	if e.Command != nil {
		word = fmt.Sprint(e.Command)
	}
	a.Words = append(a.Words, word)
	env.Output(fmt.Sprintf("delivers %d: %s", e.Index, word))
}

// Snapshot is all that was delivered.
func (a *Diary) Snapshot() any { return strings.Join(a.Words, " ") }

// Restore replaces it.
func (a *Diary) Restore(env sim.Env, snapshot any) {
	a.Words = strings.Fields(snapshot.(string))
	env.Output("restores " + snapshot.(string))
}

// Readable reads all of it.
func (a *Diary) Readable(env sim.Env, _ uint64, ok bool) {
	if !ok {
		env.Output("may not read")
		return
	}
	env.Output("reads " + strings.Join(a.Words, " "))
}
