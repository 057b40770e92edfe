//go:build !js

package experiment

import "context"

// delegate has nothing to do where goroutines use all cores; see workers_js.go.
func (Job) delegate(context.Context, [][]Value, [][]float64) bool { return false }
