//go:build !slow && !full

package sample

const slow, full = false, false
