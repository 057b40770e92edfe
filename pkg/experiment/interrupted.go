package experiment

import "fmt"

// Interrupted is the error of a [Job.Do] whose context has ended. It holds the finished runs.
type Interrupted struct {
	// Done is how many runs have finished.
	Done int

	job   Job
	rows  [][]float64 // by run; nil if it has not been made
	cause error
}

func (i *Interrupted) Error() string {
	return fmt.Sprintf("stopped after %d of %d runs: %v", i.Done, len(i.rows), i.cause)
}

// Unwrap returns the context's cause.
func (i *Interrupted) Unwrap() error { return i.cause }

// Save writes the finished runs to a file, which [MergeFiles] can read and [Job.Record] can
// resume. The code is that of a [RunFile].
func (i *Interrupted) Save(path, code string) error {
	r, err := newRecorder(i.job, RunFile{Path: path, Code: code})
	if err != nil {
		return err
	}
	r.rows = i.rows
	return r.rewrite(true)
}
