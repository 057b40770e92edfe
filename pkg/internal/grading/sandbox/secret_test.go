package sandbox

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/binary"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// twoPasses tells the submission which check is asking, and in which pass.
var twoPasses = &exercise.Exercise{
	Name: "97-two-passes", Title: "Two passes", Functions: []exercise.Function{exercise.Declare[string, bool]("Holds")},
	Checks: []exercise.Check{passCheck("right"), passCheck("lucky"), passCheck("unlucky"), passCheck("endless")},
}

func passCheck(name string) exercise.Check {
	run := func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		pass := "public"
		if seed >= exercise.Hidden {
			pass = "secret"
		}
		if (s.Solution != nil) != (pass == "secret") {
			return exercise.Outcome{Message: "only the secret runs must have the solution."}
		}
		return exercise.Outcome{Passed: exercise.Call[bool](s, "Holds", name+" "+pass), Message: "it fails a " + pass + " run."}
	}
	return exercise.Check{Name: name, Points: 1, Expect: "It holds.", Runs: 2, Run: run}
}

const twoPassesAnswer = `package main

func Holds(run string) bool {
	for run == "endless public" {
	}
	return run != "lucky secret" && run != "unlucky public"
}
`

// The last check uses up the time of the public pass, which must leave the secret pass its own.
func TestASecretAddsRuns(t *testing.T) {
	sample.Slow(t)
	w := workshop(t)
	wasm, err := w.Build(t.Context(), Source{Code: []byte(twoPassesAnswer), Functions: twoPasses.Functions})
	if err != nil {
		t.Fatal(err)
	}
	const word = "four quite random words"
	job := Job{Exercise: twoPasses, WASM: wasm, Solution: wasm, Compiled: w.Compiled(), Secret: word, EventTime: time.Hour, TotalTime: 8 * time.Second}
	verdicts, err := Judge(t.Context(), job)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"It held in 2 runs. It also held in the secret runs.", "fails a secret run", "fails a public run", "took longer than 8s"} {
		if v := verdicts[i]; v.Passed != (i == 0) || !strings.Contains(v.Message, want) {
			t.Errorf("%s: passed is %v with %q, want %q", v.Name, v.Passed, v.Message, want)
		}
	}

	// A student sees the seed of a failed check, so each guess of the secret must cost the whole stretching.
	key, err := pbkdf2.Key(sha256.New, word, []byte("faultline graded quiz"), 600_000, sha256.Size)
	if err != nil {
		t.Fatal(err)
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte("seed lucky"))
	if want := exercise.Hidden + binary.BigEndian.Uint64(mac.Sum(nil))%exercise.Hidden; verdicts[1].Seed != want {
		t.Errorf("the secret run that fails has the seed %d, not %d", verdicts[1].Seed, want)
	}
}
