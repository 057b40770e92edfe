package main

import (
	"os"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

func main() { os.Exit(terminal.Fail(os.Stderr, terminal.NotOnWindows("lab").Error())) }
