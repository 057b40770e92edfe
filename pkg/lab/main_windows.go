package main

import (
	"os"

	"github.com/faultline-go/faultline/pkg/internal/command"
)

func main() { os.Exit(command.Fail(os.Stderr, command.NotOnWindows("lab").Error())) }
