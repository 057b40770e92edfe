package folder

import (
	"archive/zip"
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
)

// sampleStudents hand in the practice quiz, whose answers every student has anyway.
var sampleStudents = []struct {
	name     string
	answered int // questions, all of them correctly; 0 means no submission
	daysLate int
	damaged  bool
}{
	{name: "Ann", answered: 25},
	{name: "Ben", answered: 20},
	{name: "Cem", answered: 25, daysLate: 2},
	{name: "Dora", answered: 25, damaged: true},
	{name: "Emil"},
}

// sampleFiles has an exercise to copy, except in a hand-out, which must not have its solution.
//
//go:embed sample
var sampleFiles embed.FS

// copySampleFiles returns the exercises among the files.
func (f Folder) copySampleFiles() ([]*exercise.Exercise, error) {
	files, _ := fs.Sub(sampleFiles, "sample") // the name is valid
	err := os.CopyFS(f.Path(), files)
	return material.Read(f.Path(), nil).With(nil), err
}

// writeSample writes a class whose first exercise has closed, and whose others are open.
func (f Folder) writeSample(s Start) error {
	const age = 13 // days since the class began
	own, err := f.copySampleFiles()
	if err != nil {
		return err
	}
	weeks := []string{"00a", "00c"}
	for _, e := range own {
		weeks = append(weeks, Number(e.Name))
	}
	s.Exercises = slices.Concat(s.Exercises, own)
	course, err := s.courseFile("A SAMPLE with invented students, in a folder that you can delete", weeks, s.Now.AddDate(0, 0, -age))
	if err != nil {
		return err
	}
	roster := "ID,Name,Email\n"
	sheet := "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)\n"
	var download bytes.Buffer
	archive := zip.NewWriter(&download)
	for i, student := range sampleStudents {
		name, email, participant := student.name+" Sample", strings.ToLower(student.name)+"@example.org", 101+i
		status, handedIn := "No submission", "-"
		if student.answered > 0 {
			status = "Submitted for grading"
			if student.daysLate > 0 {
				status += " - 1 day 18 hours late"
			}
			handedIn = s.Now.AddDate(0, 0, 7-age+student.daysLate).Format(time.DateOnly) + " 18:00"
			data, err := answeredQuiz(student.answered)
			if err != nil {
				return err
			}
			if student.damaged {
				data = data[:len(data)/2]
			}
			entry, err := archive.Create(fmt.Sprintf("%s_%d_assignsubmission_file/%s.ipynb", name, participant, quiz.Practice.Name))
			if err != nil {
				return err
			}
			if _, err := entry.Write(data); err != nil {
				return err
			}
		}
		roster += fmt.Sprintf("sample%d,%s,%s\n", i+1, name, email)
		sheet += fmt.Sprintf("Participant %d,%s,%s,%s,,100,Yes,%s,-\n", participant, name, email, status, handedIn)
	}
	if err := archive.Close(); err != nil {
		return err
	}
	// This server returns the request itself, which earns no points but shows a failing run.
	wrong := bytes.Replace(s.WarmUp, []byte(`\tpanic(\"not implemented\")`), []byte(`\tenv.Send(from, message)`), 1)
	for name, data := range map[string][]byte{
		"course.yaml":                         course,
		"roster.csv":                          []byte(roster),
		"in/00a/download.zip":                 download.Bytes(),
		"in/00a/worksheet.csv":                []byte(sheet),
		"in/00c/Ben Sample/00c-warm-up.ipynb": wrong,
	} {
		if err := write(f.Path(name), data); err != nil {
			return err
		}
	}
	return nil
}

// answeredQuiz returns the practice quiz with the right answers to its first questions.
func answeredQuiz(answers int) ([]byte, error) {
	z := quiz.PracticeQuiz()
	n, err := z.Notebook()
	if err != nil {
		return nil, err
	}
	z.Questions = z.Questions[:answers]
	z.Solve(n)
	return n.Bytes()
}
