package shard

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// Work identifies what all shards of one command must have in common.
type Work struct {
	Command string `json:"command"`
	// Inputs maps the name of each input, such as "secret", to its value or a hash of it.
	Inputs map[string]string `json:"inputs"`
	// Items maps a hash of each item of the whole work to a name for it. Only the hashes must
	// be equal, since machines may find the items under different paths.
	Items map[string]string `json:"items,omitempty"`
}

// file is the JSON that a shard writes when it has finished.
type file struct {
	Format int   `json:"faultline_shard"`
	Shard  Shard `json:"shard"`
	Work
	Results json.RawMessage `json:"results"`
}

const format = 1

// Write writes the results of one shard of the work.
func (w Work) Write(out io.Writer, s Shard, results any) error {
	data, err := json.Marshal(results)
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(file{format, s, w, data})
}

// IsFile reports whether a file begins like one that Write wrote.
func IsFile(path string) bool {
	const start = `{"faultline_shard":`
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, len(start))
	_, err = io.ReadFull(f, head)
	return err == nil && string(head) == start
}

// Merge returns the union of the results in the files of all shards of the work. A repeated
// shard counts once. The error names every file that belongs to other work, and every
// missing shard.
func Merge[K comparable, V any](w Work, paths []string, warnings io.Writer) (map[K]V, error) {
	shards, err := w.read(paths, warnings)
	if err != nil {
		return nil, fmt.Errorf("the shards were not merged:\n%w", err)
	}
	all := map[K]V{}
	for _, f := range shards {
		if err := json.Unmarshal(f.Results, &all); err != nil {
			return nil, fmt.Errorf("%s is damaged: run shard %v again", f.path, f.Shard)
		}
	}
	return all, nil
}

type namedFile struct {
	file
	path string
}

// read returns one file for each shard, by its index.
func (w Work) read(paths []string, warnings io.Writer) (map[int]namedFile, error) {
	shards, refused := map[int]namedFile{}, map[Shard]bool{}
	var first namedFile
	var problems []error
	for _, path := range paths {
		f, err := w.readFile(path)
		if err == nil && first.path == "" {
			first = f
		}
		switch known, twice := shards[f.Shard.Index]; {
		case err != nil:
			problems, refused[f.Shard] = append(problems, err), true
		case f.Shard.Count != first.Shard.Count:
			problems = append(problems, fmt.Errorf("%s is shard %v, but %s is shard %v: merge only shards of one split", path, f.Shard, first.path, first.Shard))
		case twice && !bytes.Equal(f.Results, known.Results):
			problems = append(problems, fmt.Errorf("%s and %s are both shard %v, but have different results: remove one", known.path, path, f.Shard))
		case twice:
			fmt.Fprintf(warnings, "%s repeats shard %v, which counts once\n", path, f.Shard)
		default:
			shards[f.Shard.Index] = f
		}
	}
	var missing []int
	for index := 1; index <= first.Shard.Count; index++ {
		if _, has := shards[index]; !has && !refused[Shard{index, first.Shard.Count}] {
			missing = append(missing, index)
		}
	}
	if missing != nil {
		problems = append(problems, fmt.Errorf("%s: add the files, or run these shards again", Missing(missing, first.Shard.Count)))
	}
	return shards, errors.Join(problems...)
}

func (w Work) readFile(path string) (namedFile, error) {
	f := namedFile{path: path}
	data, err := os.ReadFile(path)
	switch {
	case err != nil:
		return f, err
	case json.Unmarshal(data, &f.file) != nil || f.Format == 0 || f.Shard.Check() != nil:
		return namedFile{}, fmt.Errorf("%s is truncated, or was not written by %s --shard: remove it, or run its shard again", path, w.Command)
	case f.Format != format:
		return f, fmt.Errorf("%s was written by a newer version: merge with the version that made the shards", path)
	case f.Command != w.Command:
		return namedFile{}, fmt.Errorf("%s is a shard of %s, not of %s: keep them in different folders", path, f.Command, w.Command)
	}
	if differences := w.differences(f.Work); differences != nil {
		return f, fmt.Errorf("%s (shard %v) was made with %s: run it again, or merge with what it used", path, f.Shard, strings.Join(differences, ", and "))
	}
	return f, nil
}

// differences says how other work differs from this one.
func (w Work) differences(other Work) (list []string) {
	for _, name := range slices.Sorted(maps.Keys(w.Inputs)) {
		if w.Inputs[name] != other.Inputs[name] {
			list = append(list, "a different "+name)
		}
	}
	if added := onlyIn(w.Items, other.Items); added != "" {
		list = append(list, fmt.Sprintf("a different set of submissions (new or changed since: %s)", added))
	} else if removed := onlyIn(other.Items, w.Items); removed != "" {
		list = append(list, fmt.Sprintf("a different set of submissions (now missing: %s)", removed))
	}
	return list
}

// onlyIn names the first few items that only one map has.
func onlyIn(items, others map[string]string) string {
	const most = 3
	var names []string
	for hash, name := range items {
		if _, has := others[hash]; !has {
			names = append(names, name)
		}
	}
	if slices.Sort(names); len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}
