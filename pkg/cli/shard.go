package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
)

// shardFlag is the flag --shard. An empty value, as from an unset shell variable, is an error.
type shardFlag struct {
	text  string
	given bool
}

func (f *shardFlag) String() string { return f.text }
func (f *shardFlag) Type() string   { return "string" }

func (f *shardFlag) Set(text string) error {
	f.text, f.given = text, true
	return nil
}

func (f *shardFlag) declare(cmd *cobra.Command, usage string) {
	cmd.Flags().Var(f, "shard", usage+"; auto under Slurm, auto/N under Kubernetes")
}

// resolve returns the zero Shard if the flag was not given.
func (f shardFlag) resolve() (shard.Shard, error) {
	if !f.given {
		return shard.Shard{}, nil
	}
	return shard.Parse(f.text, os.Getenv)
}

// partFiles replaces each folder among the paths with its files that have one of the
// extensions. It leaves out hidden files, which are still being written.
func partFiles(paths []string, extensions ...string) (files []string, err error) {
	for _, path := range paths {
		if info, err := os.Stat(path); err != nil || !info.IsDir() {
			files = append(files, path)
			continue
		}
		entries, err := os.ReadDir(path)
		if err != nil {
			return nil, err
		}
		before := len(files)
		for _, entry := range entries {
			name := entry.Name()
			if !entry.IsDir() && !strings.HasPrefix(name, ".") && slices.Contains(extensions, strings.ToLower(filepath.Ext(name))) {
				files = append(files, filepath.Join(path, name))
			}
		}
		if len(files) == before {
			return nil, fmt.Errorf("the folder %s has no file that ends in %s: name the files one by one", path, strings.Join(extensions, " or "))
		}
	}
	return files, nil
}

// splitFlags are --shard and --merge, for a command whose shards each write one file when
// they have finished.
type splitFlags struct {
	shard shardFlag
	merge []string
}

func (f *splitFlags) declare(cmd *cobra.Command, shardUsage, mergeUsage string) {
	f.shard.declare(cmd, shardUsage)
	cmd.Flags().StringArrayVar(&f.merge, "merge", nil, mergeUsage+": a `file` that --shard wrote, or a folder of them")
	cmd.MarkFlagsMutuallyExclusive("shard", "merge")
}

// takeFiles moves the files of shards from the arguments to --merge, since a shell expands
// --merge *.json to a flag followed by arguments. It returns the other arguments.
func (f *splitFlags) takeFiles(args []string) (others []string) {
	for _, arg := range args {
		if len(f.merge) > 0 && shard.IsFile(arg) {
			f.merge = append(f.merge, arg)
		} else {
			others = append(others, arg)
		}
	}
	return others
}

// newWork identifies the work of a command by its inputs and the program's version.
func newWork(command string, inputs map[string]string) (w shard.Work, err error) {
	inputs["version of the program"], err = bundle.Code()
	return shard.Work{Command: command, Inputs: inputs}, err
}

// writeShard calls compute and writes its results to a file, or to standard output if path
// is "". The file appears only when it is complete.
func (f splitFlags) writeShard(cmd *cobra.Command, w shard.Work, path string, compute func(shard.Shard) (any, error)) error {
	s, err := f.shard.resolve()
	if err != nil {
		return err
	}
	var files outFiles
	_, err = files.open(path, nil) // only a trial, so that a killed shard leaves nothing behind
	if files.discard(); err != nil {
		return err
	}
	results, err := compute(s)
	if err != nil {
		return err
	}
	if path == "" {
		return w.Write(cmd.OutOrStdout(), s, results)
	}
	return writeFile(path, func(out io.Writer) error { return w.Write(out, s, results) })
}

// mergeShards returns the results of all shards that --merge names.
func mergeShards[K comparable, V any](cmd *cobra.Command, f splitFlags, w shard.Work) (map[K]V, error) {
	paths, err := partFiles(f.merge, ".json")
	if err != nil {
		return nil, err
	}
	return shard.Merge[K, V](w, paths, cmd.ErrOrStderr())
}
