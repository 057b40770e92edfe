package gradebook_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

var (
	students  = []string{"ann", "ben", "cem", "dora", "emil"}
	assigned  = []string{"04b", "04c", theQuiz}
	platforms = []string{"blackboard", "moodle", "canvas", "git", "files"}
)

func oneOf[T any](r *sim.Rand, list ...T) T { return list[r.IntN(len(list))] }

func invent(r *sim.Rand, platform string) story {
	s := story{platform: platform, percent: oneOf(r, 0, 10, 25), today: oneOf(r, 11, 14, 20), closes: map[string]int{}, resits: map[string]int{},
		team: oneOf(r, nil, students[:2], students[1:4]), teamFor: oneOf(r, "", "04b")}
	s.collected, s.isPunctual = oneOf(r, 0, 11, s.today, s.today), r.IntN(2) == 0
	if platform == "canvas" {
		s.lateBy = oneOf(r, "canvas", "faultline")
	}
	names := students
	if s.team != nil {
		names = append([]string{"red"}, students...)
	}
	for range r.IntN(4) {
		x := granted{oneOf(r, names...), oneOf(r, "", "04b", theQuiz), oneOf(r, 2, 5)}
		if x.who == "red" && x.exercise == theQuiz {
			x.exercise = ""
		}
		s.extensions = append(s.extensions, x)
	}
	for _, e := range assigned {
		s.closes[e] = oneOf(r, deadline, 13, never)
		for _, who := range students {
			for day, most := 7, map[string]int{"blackboard": 3, "git": 3}[platform]; ; most-- {
				if day += 1 + r.IntN(6); day > s.today || r.IntN(6) == 0 {
					break
				}
				if s.handedIn = append(s.handedIn, handIn{who, e, day, oneOf(r, damaged, untouched, 20, 50, 80, 80, 100, 100), false}); most <= 1 {
					break
				}
			}
		}
		for _, who := range names {
			if r.IntN(8) == 0 && (who != "red" || len(s.partners(s.team[0], e)) > 1) {
				s.marks = append(s.marks, oneOf(r, byHand{who, e, 70, false}, byHand{who, e, 5, true}, byHand{who, e, -30, true}))
			}
		}
	}
	if who := oneOf(r, students...); platform == "blackboard" && r.IntN(2) == 0 {
		s.resits[who] = 17
		if day := oneOf(r, 14, 16, 19); day <= s.today {
			s.handedIn = append(s.handedIn, handIn{who, theQuiz, day, 90, true})
		}
	}
	return s
}

func nameOf(who string) string { return strings.ToUpper(who[:1]) + who[1:] + " Doe" }
func numberOf(who string) int  { return 101 + slices.Index(students, who) }
func idOf(who string) string   { return fmt.Sprint(numberOf(who)) }
func fullName(e string) string { return exercises[slices.Index(assigned, e)].Name }
func noon(day int) time.Time   { return time.Date(2026, 11, day, 12, 0, 0, 0, time.Local) }

// stage writes the story as the files that an instructor has.
func (t *term) stage(s story) {
	t.now, t.isUncollected = noon(s.today), true
	t.writeCourse(s)
	roster, row := "id,name,email\n", "%d,%s,%s@example.org\n"
	if s.platform == "canvas" {
		roster, row = "Student,ID,SIS Login ID,Section,Lab 04b (1),Lab 04c (2),Quiz 00b (3)\nPoints Possible,,,,100,100,100\n", "%[2]s,%[1]d,%[3]s,,,,\n"
	}
	for _, who := range students {
		roster += fmt.Sprintf(row, numberOf(who), nameOf(who), who)
	}
	t.write("roster.csv", roster)
	if s.platform == "canvas" {
		t.write("in/gradebooks/export.csv", roster)
	}
	for _, h := range slices.SortedStableFunc(slices.Values(s.handedIn), func(a, b handIn) int { return a.day - b.day }) {
		t.handIn(s.platform, "", h)
	}
	for _, e := range assigned {
		if s.platform == "moodle" {
			t.write("in/"+e+"/sheet.csv", worksheetOf(e, s.shownOn(s.today, e)))
		}
	}
}

func participantOf(who, exercise string) int {
	return 1000*(slices.Index(assigned, exercise)+1) + numberOf(who)
}

// worksheetOf returns the worksheet of an exercise's assignment while Moodle has those files.
func worksheetOf(exercise string, files []handIn) string {
	sheet := "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (submission)\n"
	for _, who := range students {
		when := "-"
		if i := slices.IndexFunc(files, func(h handIn) bool { return h.who == who }); i >= 0 {
			when = noon(files[i].day).Format("Monday, 2 January 2006, 3:04 PM")
		}
		sheet += fmt.Sprintf("Participant %d,%s,%s@example.org,,100.00,%q\n", participantOf(who, exercise), nameOf(who), who, when)
	}
	return sheet
}

func (t *term) writeCourse(s story) {
	t.course = fmt.Sprintf("roster: roster.csv\nlate: {percent_per_day: %d%s}\nexercises:\n", s.percent, map[bool]string{true: ", by: " + s.lateBy}[s.lateBy != ""])
	for _, e := range assigned {
		t.course += fmt.Sprintf("  %s:\n    deadline: 2026-11-%d\n", e, deadline)
		if s.closes[e] != never {
			t.course += fmt.Sprintf("    closes: 2026-11-%d\n", s.closes[e])
		}
		if s.collected > 0 {
			t.course += fmt.Sprintf("    collected: 2026-11-%d 12:00\n", s.collected)
		}
		t.course += fmt.Sprintln("    punctual:", s.isPunctual)
	}
	spelled := func(who string) string {
		if who == "red" {
			return who
		}
		return nameOf(who)
	}
	if s.team != nil {
		t.course += "teams:\n  red:\n    exercises: " + s.teamFor + "\n    members:\n"
		for _, who := range s.team {
			t.course += "      - " + nameOf(who) + "\n"
		}
	}
	t.course += "extensions:\n"
	for _, x := range s.extensions {
		t.course += fmt.Sprintf("  - student: %s\n    days: %d\n    exercise: %s\n", spelled(x.who), x.days, x.exercise)
	}
	for _, who := range slices.Sorted(maps.Keys(s.resits)) {
		t.course += fmt.Sprintf("resits: [{student: %s, until: 2026-11-%d}]\n", nameOf(who), s.resits[who])
	}
}

// handIn writes a file, in Moodle into the download with that name, and returns its path.
func (t *term) handIn(platform, download string, h handIn) string {
	v, week := fakeVerdict{Score: h.score, Day: h.day}, slices.Index(assigned, h.exercise)+1
	if h.exercise == theQuiz {
		v.Author = &quiz.Student{ID: idOf(h.who), Name: nameOf(h.who), Resit: h.resit}
	}
	text := madeUp(v)
	if h.score == damaged {
		text = text[:20]
	}
	// Git must see a change on each day, and must not take one exercise for a copy of another.
	text += strings.Repeat(strings.Repeat(" ", 10+week)+"\n", 50+h.day)
	path := h.path(platform, download)
	t.write(path, text)
	if platform == "git" {
		t.commit("repositories/"+idOf(h.who), noon(h.day).Format(time.DateOnly))
	}
	return path
}

// path returns where a platform puts the file.
func (h handIn) path(platform, download string) string {
	file, week := fullName(h.exercise)+".ipynb", slices.Index(assigned, h.exercise)+1
	path := idOf(h.who) + "/" + file
	switch marker := map[bool]string{true: "LATE_"}[h.day > deadline]; platform {
	case "blackboard":
		path = fmt.Sprintf("Week_%s_attempt_2026-11-%02d-12-00-%02d_%s", h.who, h.day, map[bool]int{true: 1}[h.resit], file)
	case "moodle":
		path = fmt.Sprintf("week%d%s/%s_%d_assignsubmission_file/%s", week, download, nameOf(h.who), 1000*week+numberOf(h.who), file)
	case "canvas":
		path = fmt.Sprintf("week%d/doe%s_%s%d_%d_%s", week, h.who, marker, numberOf(h.who), 1000*week+numberOf(h.who), file)
	}
	if path = h.exercise + "/" + path; platform == "git" {
		path = "repositories" + strings.TrimPrefix(path, h.exercise)
	}
	return "in/" + path
}

// cell returns a student's cell in the column whose title contains a text.
func cell(table [][]string, who, title string) string {
	row := slices.IndexFunc(table, func(row []string) bool { return slices.Contains(row, nameOf(who)) })
	return table[row][slices.IndexFunc(table[0], func(t string) bool { return strings.Contains(t, title) })]
}

var pointsLine = regexp.MustCompile(`no grade yet|(\d+) of 100 points|all (100) points`)

// pointsOn returns the points that a student's page gives first for an exercise.
func pointsOn(page, exercise string) string {
	for _, section := range strings.Split(page, "<section>")[1:] {
		if m := pointsLine.FindStringSubmatch(section); m != nil && regexp.MustCompile(`\b`+exercise+`\b`).MatchString(section) {
			return m[1] + m[2]
		}
	}
	return ""
}

func written(grade string) string {
	if grade == unknown || grade == pending {
		return ""
	}
	return grade
}

// TestWholeTerms compares every output for invented terms with the rules in model_test.go.
func TestWholeTerms(t *testing.T) {
	sample.Slow(t)
	first, seen := sample.Seed(t), map[string]bool{}
	for i := range sample.Size(400) {
		seed, platform := first+uint64(i), platforms[i%len(platforms)]
		if platform == "git" && i%(4*len(platforms)) >= len(platforms) { // every commit starts processes
			platform = "blackboard"
		}
		s := invent(sim.NewRand(seed), platform)
		if !t.Run(fmt.Sprint(platform, " ", seed), func(t *testing.T) { newTerm(t).compare(s) }) {
			t.Fatalf("%+v", s)
		}
		for _, who := range students {
			seen[s.grade(who, "04b")], seen[fmt.Sprint(s.showsKey(students))] = true, true
		}
	}
	for _, outcome := range []string{unknown, pending, "0", "100", "true", "false"} {
		if !seen[outcome] {
			t.Errorf("no term has the outcome %s", outcome)
		}
	}
}

func (t *term) compare(s story) {
	t.stage(s)
	t.mark(s, idOf)
	table, said, err := t.run()
	t.must(err)
	t.Log(said)
	same := func(output, who, exercise, got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("%s of %s in %s is %q, not %q", output, who, exercise, got, want)
		}
	}
	lines := t.rows("out/details.csv")
	hasKey := false
	for _, who := range students {
		same("the total", who, "all", cell(table, who, "Final Points"), written(s.total(who, assigned...)))
		page := t.read("out/students/" + strings.ReplaceAll(nameOf(who), " ", "-") + ".html")
		hasKey = hasKey || strings.Contains(page, theKey)
		for _, e := range assigned {
			want := s.grade(who, e)
			isListed := func(text string) bool {
				return slices.ContainsFunc(t.summary.Decisions, func(d string) bool {
					names, _, ok := strings.Cut(d, ": "+e+text)
					return ok && strings.Contains(names, nameOf(who))
				})
			}
			same("the cell", who, e, cell(table, who, e), written(want))
			line := lines[slices.IndexFunc(lines, func(l []string) bool { return l[0] == fullName(e) && l[3] == idOf(who) })]
			same("the score in details.csv", who, e, line[9], written(want))
			same("the listing as unknown", who, e, fmt.Sprint(isListed(" is unknown") || isListed(" has closed")), fmt.Sprint(want == unknown))
			same("the page", who, e, pointsOn(page, e), written(want))
			if line[9] == "0" && line[11] == "" && !strings.Contains(line[12], "collected") && !strings.Contains(line[12], "by hand") {
				t.Errorf("the 0 of %s in %s cites no evidence: %q", who, e, line)
			}
			if s.onlyUntouched(who, e) && s.platform != "git" {
				same("the listing as untouched", who, e, fmt.Sprint(isListed(" has 0 points")), "true")
			}
		}
	}
	readable := slices.ContainsFunc(t.reports, func(r report.Report) bool { return r.Exercise == fullName(theQuiz) && r.Error == "" })
	same("the key", "anybody", theQuiz, fmt.Sprint(hasKey), fmt.Sprint(readable && s.showsKey(students)))
	t.compareUploads(s, table)
	t.checkInventory()
	t.compareAfterChanges(s, same)
}

// compareAfterChanges lets one student leave, one change name and address, and one join. The files
// and the course file stay as they are, and so must everybody else's grades.
func (t *term) compareAfterChanges(s story, same func(output, who, exercise, got, want string)) {
	leaver, renamed := students[len(s.handedIn)%len(students)], students[(len(s.handedIn)+1)%len(students)]
	before, err := os.ReadFile(filepath.Join(t.dir, "roster.csv"))
	t.must(err)
	t.write("roster.csv", strings.NewReplacer(nameOf(leaver), nameOf("joiner"), ","+leaver, ",joiner", idOf(leaver), "200",
		nameOf(renamed), nameOf("other"), ","+renamed, ",other").Replace(string(before)))
	table, _, err := t.run()
	t.must(err)
	if slices.ContainsFunc(t.reports, func(r report.Report) bool { return r.Student == idOf(leaver) }) {
		t.Errorf("%s has left, but has a report", leaver)
	}
	for _, e := range assigned {
		same("after the changes, the cell", renamed, e, cell(table, "other", e), written(s.grade(renamed, e)))
		for _, who := range append([]string{"joiner"}, students...) {
			if who != leaver && who != renamed && (who != "joiner" || s.platform != "moodle") { // no worksheet has the joiner
				same("after the changes, the cell", who, e, cell(table, who, e), written(s.grade(who, e)))
			}
		}
	}
	t.write("roster.csv", string(before))
}

// compareUploads requires that each assignment's upload has the known grades, except those in question.
func (t *term) compareUploads(s story, table [][]string) {
	for _, e := range assigned {
		var want []string
		for _, who := range students {
			id, grade := numberOf(who), cell(table, who, e)
			if s.platform == "moodle" {
				id, grade = participantOf(who, e), capped(grade)
			}
			isHeld := slices.ContainsFunc(t.reports, func(r report.Report) bool {
				return r.Student == idOf(who) && r.Exercise == fullName(e) && r.Untouched && !r.ByHand
			})
			isHeld = isHeld || strings.Contains(strings.Join(t.summary.Decisions, "\n"), nameOf(who)+": the work in "+e+" now earns")
			if grade != "" && !isHeld && (s.platform == "moodle" || s.platform == "canvas") {
				want = append(want, fmt.Sprint(id, "=", grade))
			}
		}
		t.expectUpload(s.platform+"-"+e, strings.Join(want, "|"))
	}
}

// capped returns a grade for Moodle, which ignores one above the maximum.
func capped(grade string) string {
	if points, _ := strconv.Atoi(grade); points > 100 {
		return "100"
	}
	return grade
}

func (t *term) mark(s story, id func(who string) string) {
	t.marks = nil
	for _, m := range s.marks {
		if m.who != "red" {
			m.who = id(m.who)
		}
		t.marks = append(t.marks, rules.Mark{Name: m.who, Exercise: fullName(m.exercise), Points: float64(m.points), Relative: m.relative})
	}
}

// onlyUntouched reports whether all of a student's work is untouched, and nothing was given by hand.
func (s story) onlyUntouched(who, exercise string) bool {
	partners, found := s.partners(who, exercise), false
	for _, h := range s.handedIn {
		if h.exercise == exercise && slices.Contains(partners, h.who) {
			if found = true; h.score != untouched {
				return false
			}
		}
	}
	return found && !slices.ContainsFunc(s.marks, func(m byHand) bool { return m.exercise == exercise && slices.Contains(partners, m.who) })
}
