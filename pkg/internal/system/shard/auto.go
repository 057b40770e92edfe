package shard

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

const (
	slurmPrefix     = "SLURM_ARRAY_TASK_"
	kubernetesIndex = "JOB_COMPLETION_INDEX"
)

// Parse reads the value of the flag --shard, which is I/N, auto or auto/N. For auto, it
// looks up the variables of a Slurm job array or a Kubernetes Indexed Job with getenv.
func Parse(text string, getenv func(string) string) (s Shard, err error) {
	index, count, counted := strings.Cut(text, "/")
	n, notANumber := strconv.Atoi(count)
	switch {
	case !strings.EqualFold(index, "auto"):
		err = s.UnmarshalText([]byte(text))
	case counted && (notANumber != nil || n < 1):
		err = errors.New("write the number of shards after the slash, as in auto/8")
	default:
		if s, err = fromEnvironment(getenv, n); err == nil {
			err = s.Check()
		}
	}
	if err != nil {
		return Shard{}, fmt.Errorf("cannot use --shard %q: %w", text, err)
	}
	return s, nil
}

// fromEnvironment returns the shard of this task. Count is 0 if the user has not given one.
func fromEnvironment(getenv func(string) string, count int) (Shard, error) {
	slurm, kubernetes := getenv(slurmPrefix+"ID") != "", getenv(kubernetesIndex) != ""
	switch {
	case slurm && kubernetes:
		return Shard{}, fmt.Errorf("both %sID and %s are set: unset the one that does not apply, or give --shard I/N", slurmPrefix, kubernetesIndex)
	case slurm:
		return fromSlurm(getenv, count)
	case kubernetes:
		return fromKubernetes(getenv(kubernetesIndex), count)
	}
	return Shard{}, fmt.Errorf("neither %sID nor %s is set: start this as a Slurm job array or a Kubernetes Indexed Job, or give --shard I/N", slurmPrefix, kubernetesIndex)
}

// fromSlurm accepts only an array that looks complete. When some tasks are submitted again,
// Slurm describes the new array, and nothing says how large the first one was or where it began.
func fromSlurm(getenv func(string) string, count int) (Shard, error) {
	var id, first, last, tasks int
	for i, number := range []*int{&id, &first, &last, &tasks} {
		name := slurmPrefix + []string{"ID", "MIN", "MAX", "COUNT"}[i]
		var err error
		if *number, err = strconv.Atoi(getenv(name)); err != nil {
			return Shard{}, fmt.Errorf("%s is %q instead of a number: give --shard I/N", name, getenv(name))
		}
	}
	const fix = "submit the whole array, numbered from 0 or 1 without gaps, or give --shard I/N, where I counts from 1"
	switch {
	case tasks == 1 && count != 1:
		return Shard{}, fmt.Errorf("task %d is the only one in its Slurm array, so it may be a resubmitted part of a larger one: %s", id, fix)
	case first > 1 || tasks != last-first+1:
		return Shard{}, fmt.Errorf("the Slurm array has %d tasks with numbers from %d to %d, so it may be a resubmitted part of a larger one: %s", tasks, first, last, fix)
	case count != 0 && count != tasks:
		return Shard{}, fmt.Errorf("the Slurm array has %d tasks instead of %d: %s", tasks, count, fix)
	}
	return Shard{id - first + 1, tasks}, nil
}

func fromKubernetes(text string, count int) (Shard, error) {
	index, err := strconv.Atoi(text)
	switch {
	case err != nil || index < 0:
		return Shard{}, fmt.Errorf("%s is %q instead of a number from 0: give --shard I/N", kubernetesIndex, text)
	case count == 0:
		return Shard{}, errors.New("a Kubernetes Job does not tell its pods how many there are: give --shard auto/N, where N is the Job's completions")
	case index >= count:
		return Shard{}, fmt.Errorf("%s is %d, so the Job has more than %d completions: give their number after the slash", kubernetesIndex, index, count)
	}
	return Shard{index + 1, count}, nil
}
