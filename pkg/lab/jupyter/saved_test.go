package jupyter

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// nbgrader sends only the cell that it runs, and fails a check that writes to stderr.
// The first check of this exercise needs Before, which stands under the last step.
func TestAnExerciseRunsFromTheTopWithoutItsText(t *testing.T) {
	sample.Slow(t)
	h, dir := readyHome(t), t.TempDir()
	n, err := notebook.Read(filepath.Join("../../..", "solutions", "04b-lamport-clock.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.CodeCells() { // this gets a warning
		c.Source = strings.Replace(c.Source, "p.Time++", "p.Time++\n_ = 2 ^ p.Time", 1)
	}
	if err := n.Write(filepath.Join(dir, "handed in.ipynb")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "damaged.ipynb"), []byte(`{"exercise"`), 0o644); err != nil {
		t.Fatal(err)
	}
	s := startSession(t, h, setup.KernelName, dir)
	for _, c := range n.CodeCells() {
		answer := s.ask("execute", c.Source)
		shown := strings.Join(answer.Outputs, "\n")
		if answer.Status != "ok" || strings.Contains(shown, "stderr:") {
			t.Fatalf("cell %s shows %s", c.ID, shown)
		}
		if strings.Contains(c.Source, `"alone"`) {
			if !strings.Contains(shown, "this step passed") {
				t.Errorf("the check shows %s", shown)
			}
			return
		}
	}
	t.Fatal("the exercise has no check alone")
}

const printsWord = "%%\nfmt.Print(word)"

// exercisePrinting returns an exercise's file, whose first cell prints a word that the second declares.
func exercisePrinting(word string) string {
	const cell = `{"cell_type": "code", "metadata": {}, "execution_count": null, "outputs": [], "source": %q}`
	return fmt.Sprintf(`{"nbformat": 4, "nbformat_minor": 4, "cells": [`+cell+`, `+cell+`], "metadata": {
		"faultline": {"exercise": "04b-lamport-clock"},
		"kernelspec": {"name": %q, "display_name": "Go", "language": "go"}}}`,
		printsWord, "const word = "+quote(word), setup.KernelName)
}

func TestFilesWithTheSameCodeCountAsOne(t *testing.T) {
	sample.Slow(t)
	for other, want := range map[string]string{"same": "stdout: same", "other": "cannot tell whether a.ipynb or b.ipynb"} {
		dir := t.TempDir()
		write(t, filepath.Join(dir, "a.ipynb"), exercisePrinting("same"), 0o644)
		write(t, filepath.Join(dir, "b.ipynb"), exercisePrinting(other), 0o644)
		answer := startSession(t, readyHome(t), setup.KernelName, dir).ask("execute", printsWord)
		if shown := strings.Join(answer.Outputs, "\n"); !strings.Contains(shown, want) {
			t.Errorf("the cell shows %q, want %q", shown, want)
		}
	}
}
