// Package pty gives a test on Linux a pseudo-terminal to type into, and reads its screen.
package pty
