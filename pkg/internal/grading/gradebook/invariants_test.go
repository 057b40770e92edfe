package gradebook_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// filesIn returns the paths of the files below a folder of the class, apart from git's own.
func (t *term) filesIn(dir string) (paths []string) {
	_ = fs.WalkDir(os.DirFS(t.dir), dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.Contains(path, "/.git/") {
			paths = append(paths, path)
		}
		return nil // the folder may not exist
	})
	return paths
}

// checkInventory requires that every file appears once on the class page, or else its members.
func (t *term) checkInventory() {
	page := html.UnescapeString(t.read("out/class.html"))
	for _, path := range t.filesIn("in") {
		const cell = `<td class="file path">`
		if n := strings.Count(page, cell+path+"</td>"); n > 1 || (n == 1) == strings.Contains(page, cell+path+"/") {
			t.Errorf("%s appears %d times on the class page", path, n)
		}
	}
}

// outcome has each grade by student and exercise, and each upload by its exercise.
type outcome struct {
	grades  map[[2]string]string
	uploads map[string]string
}

func (t *term) outcome(s story) outcome {
	table, _, err := t.run()
	t.must(err)
	t.checkInventory()
	o := outcome{map[[2]string]string{}, map[string]string{}}
	for _, e := range assigned {
		o.uploads[e] = t.uploaded(s.platform + "-" + e)
		for _, who := range students {
			o.grades[[2]string{who, e}] = cell(table, who, e)
		}
	}
	return o
}

// mutation changes the folder in/ of a term that has been graded. It returns which grades may
// change, and whether all others may become unknown.
type mutation func(t *term, s story, r *sim.Rand) (mayChange func(who, exercise string) bool, mayBeUnknown bool)

func nothing(string, string) bool { return false }

// dependsOnDamage reports whether a grade is unknown, and the file at path is an unreadable one that counts for it.
func (s story) dependsOnDamage(path, who, exercise string) bool {
	return s.grade(who, exercise) == unknown && slices.ContainsFunc(s.handedIn, func(h handIn) bool {
		isOwn := h.exercise == exercise && slices.Contains(s.partners(who, exercise), h.who)
		return isOwn && h.score == damaged && h.path(s.platform, "") == path
	})
}

var mutations = map[string]mutation{
	"one assignment changes": func(t *term, s story, r *sim.Rand) (func(string, string) bool, bool) {
		e := oneOf(r, assigned...)
		for _, who := range students {
			t.handIn(s.platform, "b", handIn{who, e, 9, oneOf(r, damaged, 10, 100), false})
		}
		return func(_, exercise string) bool { return exercise == e }, false
	},
	"one student's files change": func(t *term, s story, r *sim.Rand) (func(string, string) bool, bool) {
		changed := oneOf(r, students...)
		for _, e := range assigned {
			path := t.handIn(s.platform, "b", handIn{changed, e, 9, oneOf(r, damaged, untouched, 100), false})
			t.write(strings.ReplaceAll(path, fullName(e), fullName(oneOf(r, assigned...))), madeUp(fakeVerdict{Score: 90}))
		}
		return func(who, e string) bool { return slices.Contains(s.partners(changed, e), who) }, false
	},
	"irrelevant files are added": func(t *term, s story, r *sim.Rand) (func(string, string) bool, bool) {
		for _, path := range t.notebooks() {
			t.write(strings.TrimSuffix(path, filepath.Base(path))+".DS_Store", "")
			t.write(strings.Replace(path, fullName(path[3:6])+".ipynb", oneOf(r, "notes.pdf", "README.md"), 1), "text")
		}
		return nothing, false
	},
	"a download is added again, as a zip without an ending": func(t *term, s story, r *sim.Rand) (func(string, string) bool, bool) {
		e, files := oneOf(r, assigned...), map[string]string{}
		for _, path := range t.notebooks() {
			if name, ok := strings.CutPrefix(path, "in/"+e+"/"); ok && s.platform == "files" {
				t.write(strings.TrimSuffix(path, ".ipynb")+" (1).ipynb", t.read(path))
			} else if ok {
				files[name] = t.read(path)
			}
		}
		if len(files) > 0 {
			t.write("in/"+e+"/again", t.zipped(files))
		}
		return nothing, false
	},
	"old notebooks are handed in again": func(t *term, s story, _ *sim.Rand) (func(string, string) bool, bool) {
		for _, h := range s.handedIn {
			if h.exercise == "04c" && slices.ContainsFunc(s.handedIn, func(old handIn) bool { return old.who == h.who && old.exercise == "04b" }) {
				t.write(strings.Replace(t.handIn(s.platform, "", h), fullName("04c"), fullName("04b"), 1), madeUp(fakeVerdict{Score: 100}))
			}
		}
		return nothing, false
	},
	"a file is removed, damaged or renamed": func(t *term, s story, r *sim.Rand) (func(string, string) bool, bool) {
		path := oneOf(r, t.filesIn("in")...)
		text := t.read(path)
		switch t.remove(path); r.IntN(3) {
		case 0:
			t.write(path, text[:10])
		case 1:
			t.write(strings.Join(strings.Split(path, "/")[:2], "/")+"/renamed", text)
		}
		// Removing an unreadable notebook is the way to settle its owners' grades.
		return func(who, e string) bool { return s.dependsOnDamage(path, who, e) }, true
	},
	"a whole assignment is removed": func(t *term, _ story, r *sim.Rand) (func(string, string) bool, bool) {
		t.remove("in/" + oneOf(r, assigned...))
		return nothing, true
	},
	"the times are removed": func(t *term, _ story, _ *sim.Rand) (func(string, string) bool, bool) {
		t.remove("times.csv")
		return nothing, true
	},
	"shards run, and the records are made afresh": func(t *term, _ story, r *sim.Rand) (func(string, string) bool, bool) {
		t.forget()
		count, judged, all := 1+r.IntN(4), 0, 0
		for _, i := range r.Perm(count) {
			c, err := t.open()
			t.must(err)
			var own []collect.Submission
			own, all, err = c.Share(t.Context(), shard.Shard{Index: i + 1, Count: count})
			t.must(err)
			judged += len(own)
		}
		if judged != all || t.read("times.csv")+t.read("received.csv")+t.read("people.csv") != "" {
			t.Errorf("the shards judge %d of %d notebooks, or write a record", judged, all)
		}
		return nothing, false
	},
}

// notebooks returns the paths of the notebooks in the assignments.
func (t *term) notebooks() []string {
	return slices.DeleteFunc(t.filesIn("in"), func(path string) bool { return !strings.HasSuffix(path, ".ipynb") })
}

func (t *term) zipped(files map[string]string) string {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		w, err := archive.Create(name)
		t.must(err)
		_, err = io.WriteString(w, files[name])
		t.must(err)
	}
	t.must(archive.Close())
	return data.String()
}

// TestInvariantsOfWholeTerms grades invented terms before and after a change to their files.
// TestWholeTerms compares the first grades with the model.
func TestInvariantsOfWholeTerms(test *testing.T) {
	sample.Slow(test)
	for name, mutate := range mutations {
		for i := range sample.Size(40) {
			seed, platform := sample.Seed(test)+uint64(i), []string{"moodle", "canvas", "blackboard", "files"}[i%4]
			test.Run(fmt.Sprint(name, " ", platform, " ", seed), func(test *testing.T) {
				t, r := newTerm(test), sim.NewRand(seed)
				s := invent(r, platform)
				t.stage(s)
				t.mark(s, idOf)
				before := t.outcome(s)
				mayChange, mayBeUnknown := mutate(t, s, r)
				after := t.outcome(s)
				for key, was := range before.grades {
					if now := after.grades[key]; now != was && !mayChange(key[0], key[1]) && (!mayBeUnknown || now != "") {
						t.Errorf("%v has changed from %q to %q:\n%s", key, was, now, strings.Join(t.summary.Decisions, "\n"))
					}
				}
				for e, was := range before.uploads {
					isTouched := mayBeUnknown || slices.ContainsFunc(students, func(who string) bool { return mayChange(who, e) })
					if now := after.uploads[e]; now != was && !isTouched {
						t.Errorf("the upload of %s has changed from %s to %s", e, was, now)
					}
				}
			})
		}
	}
}
