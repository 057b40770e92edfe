package main

import (
	"fmt"
	"os"
)

func main() {
	fmt.Fprintln(os.Stderr, "faultline: the lab does not run on Windows itself: use WSL 2, with Faultline's folder in the Linux home directory, or Docker")
	os.Exit(2)
}
