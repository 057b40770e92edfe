//go:build slow && !full

package sample

const slow, full = true, false
