//go:build full

package sample

const slow, full = true, true
