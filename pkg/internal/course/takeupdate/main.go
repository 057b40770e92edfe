// Command takeupdate brings a student's folder up to the hand-out in the working directory,
// and keeps the student's work. The script update.sh of a hand-out runs it.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "takeupdate needs the folder to update: see the README of your class's folder")
		os.Exit(2)
	}
	if err := take(".", os.Args[1], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "update:", err)
		os.Exit(2)
	}
}

func take(from, dir string, out io.Writer) error {
	source, _ := os.Stat(from)
	if target, _ := os.Stat(dir); os.SameFile(source, target) {
		return errors.New("this folder cannot update itself: go to the folder with your work, and run the script of the new folder, as in `sh ../new/update.sh`")
	}
	result, err := handout.Take(from, dir)
	if result.Print(out); err != nil {
		return err
	}
	for _, name := range result.Kept {
		if path.Dir(name) == "exercises" {
			fmt.Fprintf(out, "Your instructor has changed %s. Compare your notebook with the one in the new folder.\n", name)
		}
	}
	_, err = fmt.Fprintf(out, "%s is up to date. Restart the lab if it is running.\n", dir)
	return err
}
