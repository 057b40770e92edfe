// Package jupyter sets up, launches and drives Jupyter for one clone of the
// repository. Everything it makes lies in the clone's .faultline folder. An
// installed program has a copy of the packages in place of a clone, and the
// reader's notebooks in a folder of their own; see [Home].
//
// Start with [Find], which locates the clone, then [Setup], which makes
// whatever is missing, and then [Lab] (JupyterLab for a person) or [Execute] (a notebook
// in a fresh kernel, for programs and tests). [RunKernel] is what the
// kernelspec calls.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package jupyter

import (
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Module is the module path by which a clone is recognised.
const Module = setup.Module

// Home names the places of one clone: its root and what set-up keeps in
// .faultline. The zero value is of no use; [Find] makes one.
type Home struct {
	Root string // absolute path of the folder that holds our go.mod
	// Folder is the absolute path of the reader's own folder, with notebooks,
	// exercises and progress; "" is Root.
	Folder string
}

func (h Home) inner() setup.Home { return setup.Home{Root: h.Root, Folder: h.Folder} }

// Find returns the clone that contains dir: the nearest folder upwards whose
// go.mod is ours. The error says that there is none.
func Find(dir string) (Home, error) {
	h, err := setup.Find(dir)
	return Home{Root: h.Root}, err
}

// FindHere is [Find] from the working directory.
func FindHere() (Home, error) {
	h, err := setup.FindHere()
	return Home{Root: h.Root}, err
}

// Course is the folder that the reader works in.
func (h Home) Course() string { return h.inner().Course() }

// Own is where the reader's progress and backups are kept.
func (h Home) Own() string { return h.inner().Own() }

// Dir is the folder of all local state.
func (h Home) Dir() string { return h.inner().Dir() }

// Venv is the Python environment.
func (h Home) Venv() string { return h.inner().Venv() }

// Python is the interpreter of the environment.
func (h Home) Python() string { return h.inner().Python() }

// Bin holds the programs built at set-up: gonb and faultline.
func (h Home) Bin() string { return h.inner().Bin() }

// Faultline is our own program as built at set-up.
func (h Home) Faultline() string { return h.inner().Faultline() }

// Cells is the kernels' TMPDIR. It lies inside the module, so a cell is a package of ours.
func (h Home) Cells() string { return h.inner().Cells() }

// Notebooks is the folder of the course's notebooks.
func (h Home) Notebooks() string { return h.inner().Notebooks() }

// Data is the clone's own Jupyter data folder.
func (h Home) Data() string { return h.inner().Data() }

// Echarts is where set-up keeps the ECharts library.
//
// Deprecated: JupyterLab loads the library from our extension, so nothing needs this path.
func (h Home) Echarts() string { return filepath.Join(h.Dir(), "echarts", "echarts.min.js") }
