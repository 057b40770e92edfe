// Package sandbox runs a stranger's nodes. A submission's Go source is
// compiled to WebAssembly and runs in wazero, without files, network, clock or
// any descriptor; the world, its checks and the verdict stay outside.
//
// [Workshop.Build] compiles a [Source] hermetically, [Load] makes a [Program] of the
// result, and [Program.Nodes] gives what an exercise judges: proxies, each of
// which boots its node in an instance (and so a memory) of its own. All of
// this runs in a child process, see [Judge], that is killed on its limits.
// [Workshop.Warm] makes the first build fast and belongs into set-up.
//
// A guest that leaves in any way, exit code 0 included, has failed.
package sandbox

import (
	"context"
	"fmt"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	memoryPages = quota.Memory >> 16 // of 64 KiB, for one instance
	runMemory   = 512 << 20          // bytes of all instances of one run
)

// Program is a compiled submission. It is used from one goroutine.
type Program struct {
	runtime  wazero.Runtime
	cache    wazero.CompilationCache
	module   wazero.CompiledModule
	box      *blackBox
	run      *run
	born     *newborn
	idle     []*instance // to be used again
	memories memoryPool
	departed bool         // a guest has failed to return
	failed   *failedCheck // the first
	echo     bool         // what guests print is passed on
}

// Load compiles WebAssembly to machine code, which is kept in the folder
// cache; an empty cache keeps nothing.
func Load(ctx context.Context, wasm []byte, cache string) (*Program, error) {
	p := &Program{run: &run{}}
	config := wazero.NewRuntimeConfigCompiler().WithMemoryLimitPages(memoryPages)
	if cache != "" {
		kept, err := wazero.NewCompilationCacheWithDir(cache)
		if err != nil {
			return nil, fmt.Errorf("the folder for compiled submissions cannot be used: %w", err)
		}
		p.cache, config = kept, config.WithCompilationCache(kept)
	}
	p.runtime = wazero.NewRuntimeWithConfig(ctx, config)
	if err := instantiateWASI(ctx, p.runtime); err != nil {
		return nil, fmt.Errorf("the sandbox cannot start: %w", err)
	}
	exposed, err := expose(wasm)
	if err != nil {
		return nil, &Refused{Message: "The program cannot be loaded: " + err.Error() + "."}
	}
	module, err := p.runtime.CompileModule(experimental.WithCompilationWorkers(ctx, 2), exposed)
	if err != nil {
		what := "The program cannot be loaded: " + tidy(err.Error()) + "."
		if tooMuchMemory(err) {
			what = fmt.Sprintf("The program needs more than %d MB of memory before it starts: is there a huge array?", memoryPages/16)
		}
		return nil, &Refused{Message: what}
	}
	p.module = module
	return p, nil
}

// instantiateWASI leaves a guest no way to change its standard output for good:
// an instance is used for many boots.
func instantiateWASI(ctx context.Context, r wazero.Runtime) error {
	b := r.NewHostModuleBuilder(wasi_snapshot_preview1.ModuleName)
	wasi_snapshot_preview1.NewFunctionExporter().ExportFunctions(b)
	const badf = 8
	b.NewFunctionBuilder().WithFunc(func(fd int32) int32 { return badf }).Export("fd_close")
	b.NewFunctionBuilder().WithFunc(func(fd, flags int32) int32 { return badf }).Export("fd_fdstat_set_flags")
	b.NewFunctionBuilder().WithFunc(func(fd, to int32) int32 { return badf }).Export("fd_renumber")
	_, err := b.Instantiate(ctx)
	return err
}

// Close frees everything.
func (p *Program) Close(ctx context.Context) error {
	err := p.runtime.Close(ctx)
	if p.cache != nil {
		err = firstError(err, p.cache.Close(ctx))
	}
	return err
}

// Nodes makes the proxies of the submission, by role. Between two runs of a
// world EndRun must be called.
func (p *Program) Nodes(roles []string) exercise.Nodes {
	nodes := exercise.Nodes{}
	for _, role := range roles {
		nodes[role] = func() sim.Node { return &proxy{program: p, role: role} }
	}
	return nodes
}

// EndRun frees the instances of the run that has ended.
func (p *Program) EndRun(ctx context.Context) {
	for _, i := range p.run.instances {
		p.give(ctx, i)
	}
	if p.run.functions != nil {
		p.give(ctx, p.run.functions)
	}
	p.run = &run{}
}

// run is what the boots of one world share on the host's side.
type run struct {
	instances map[sim.ID]*instance
	disks     map[sim.ID]*written
	functions *instance // that computes the submission's functions
	used      quota.Run
	memory    int
}

// booted makes the instance the node's; the one of its boot before is free.
func (p *Program) booted(ctx context.Context, id sim.ID, i *instance) {
	r := p.run
	if r.instances == nil {
		r.instances = map[sim.ID]*instance{}
	}
	if old := r.instances[id]; old != nil {
		r.memory -= old.memory()
		p.give(ctx, old)
	}
	r.instances[id] = i
	r.memory += i.memory()
}

// disk is the list of what the node has ever written in this run.
func (r *run) disk(id sim.ID) *written {
	if r.disks == nil {
		r.disks = map[sim.ID]*written{}
	}
	if r.disks[id] == nil {
		r.disks[id] = &written{}
	}
	return r.disks[id]
}

func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}
