package shard

import (
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for _, c := range []struct {
		flag, slurm, kubernetes string // slurm holds ID, MIN, MAX and COUNT
		want                    string // the shard, or a part of the error
	}{
		{"3/8", "", "", "3/8"},
		{"3/8", "5 5 5 1", "", "3/8"},
		{"0/8", "", "", "from 1/8 to 8/8"},
		{"9/8", "", "", "from 1/8 to 8/8"},
		{"1/0", "", "", "must be from 1"},
		{"1/99999999", "", "", "must be from 1"},
		{"3", "", "", "write I/N"},
		{"", "", "", "write I/N"},
		{"auto", "", "", "neither SLURM_ARRAY_TASK_ID nor"},
		{"auto", "0 0 7 8", "", "1/8"},
		{"auto", "7 0 7 8", "", "8/8"},
		{"auto", "1 1 8 8", "", "1/8"},
		{"auto/8", "8 1 8 8", "", "8/8"},
		{"auto/1", "0 0 0 1", "", "1/1"},
		{"auto", "3 3 3 1", "", "resubmitted"},
		{"auto", "0 0 0 1", "", "resubmitted"},
		{"auto", "1 1 1 1", "", "resubmitted"},
		{"auto/8", "3 3 3 1", "", "resubmitted"},
		{"auto", "4 4 7 4", "", "resubmitted"},
		{"auto", "2 0 6 4", "", "resubmitted"},
		{"auto/8", "1 1 2 2", "", "has 2 tasks instead of 8"},
		{"auto", "1", "", "SLURM_ARRAY_TASK_MIN is"},
		{"auto/8", "", "0", "1/8"},
		{"auto/8", "", "7", "8/8"},
		{"auto/8", "", "8", "more than 8 completions"},
		{"auto", "", "2", "give --shard auto/N"},
		{"auto/", "", "2", "as in auto/8"},
		{"auto/8", "0 0 7 8", "2", "both"},
	} {
		env := map[string]string{kubernetesIndex: c.kubernetes}
		for i, value := range strings.Fields(c.slurm) {
			env[slurmPrefix+[]string{"ID", "MIN", "MAX", "COUNT"}[i]] = value
		}
		s, err := Parse(c.flag, func(name string) string { return env[name] })
		if valid := !strings.Contains(c.want, " ") && strings.Contains(c.want, "/"); valid && (err != nil || s.String() != c.want) ||
			!valid && (err == nil || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%+v: got %v, %v", c, s, err)
		}
	}
}

func TestRanges(t *testing.T) {
	var odd []int
	for i := range 15 {
		odd = append(odd, 2*i+1)
	}
	if got := Ranges([]int{1, 2, 3, 7, 9, 10}) + "; " + Ranges(odd); got != "1 to 3, 7, 9 to 10; 1, 3, 5, 7, 9, 11, 13, 15, 17, 19, 21, 23 and 3 more" {
		t.Error(got)
	}
}
