package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/validate"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb {
		os.Exit(sandbox.Helper(os.Args[2:], course.Exercises))
	}
	w := flag.Int("w", 1, "windows")
	write := flag.Bool("write", false, "write mistakes.json")
	flag.Parse()
	ctx := context.Background()
	g, err := verdict.Open(ctx, ".", course.Exercises)
	if err != nil {
		panic(err)
	}
	for _, name := range flag.Args() {
		e, err := exercise.Find(course.Exercises, name)
		if err != nil {
			panic(err)
		}
		r, err := validate.Exercise(ctx, ".", g, e, validate.Options{Windows: *w, Write: *write})
		if err != nil {
			fmt.Println(name, err)
			continue
		}
		for i, f := range r.Findings {
			if len(f.Problems) > 3 {
				r.Findings[i].Problems = append(f.Problems[:3:3], fmt.Sprint("... ", len(f.Problems), " in all"))
			}
		}
		var b bytes.Buffer
		r.Write(&b)
		os.Stdout.Write(b.Bytes())
	}
}
