package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// renames lists the students whose quiz was written for another ID, name or address.
type renames []rename

type rename struct {
	who    name
	former string
}

// Wrote reports whether a quiz was written for a student of a list, possibly under a former
// name. A rename never gives a student the quiz of somebody who is still on the list.
func (renamed renames) Wrote(list *roster.List, who roster.Student, author quiz.Student) bool {
	return isWrittenFor(author, list, who) || who.ID != "" && slices.ContainsFunc(renamed, func(r rename) bool {
		return who.ID == r.who.who.ID && isCalled(author, r.former) && !isListed(author, list)
	})
}

// isWrittenFor reports whether the author of a quiz is a student of a list. That list may number
// its students differently from the one with which the quiz was written.
func isWrittenFor(author quiz.Student, list *roster.List, who roster.Student) bool {
	_, unique := list.Named(author.Name)
	switch {
	case who.ID == "":
		return false
	case who.Email != "" && strings.EqualFold(who.Email, author.Email):
		return true
	case who.ID == author.ID && (who.First+who.Last == "" || author.Name == "" || sameName(who.String(), author.Name)):
		return true
	}
	return unique && (who.Email == "" || author.Email == "") && sameName(who.String(), author.Name)
}

// isListed reports whether the author of a quiz is on a list, which may be nil.
func isListed(author quiz.Student, list *roster.List) bool {
	return list != nil && slices.ContainsFunc(list.Students, func(s roster.Student) bool { return isWrittenFor(author, list, s) })
}

// readRename refuses a line that would let one quiz count for two students.
func (b *Book) readRename(written coursefile.Rename) error {
	who, err := b.lookUp(written.Student)
	if err != nil {
		return err
	}
	former := written.Former
	if other, ok := b.classmate(who, former.Text); ok {
		return b.Course.Errorf(former.Line, "%q is %s, who is still in the class, so that quiz cannot count for %s: remove this entry", former.Text, other, who.Text)
	}
	for _, r := range b.renamed {
		if sameName(r.former, former.Text) && r.who.who.ID != who.who.ID {
			return b.Course.Errorf(former.Line, "%q is also the former name of %s (line %d): remove one", former.Text, r.who.Text, r.who.Line)
		}
	}
	b.renamed = append(b.renamed, rename{who, former.Text})
	return nil
}

// classmate returns the student whom a text names, unless that is who.
func (b *Book) classmate(who name, text string) (roster.Student, bool) {
	other, ok := b.Roster.Named(text)
	return other, ok && other.ID != who.who.ID
}

func isCalled(s quiz.Student, text string) bool {
	return sameName(s.ID, text) || sameName(s.Name, text) || sameName(s.Email, text)
}

// Wrote reports whether a quiz was written for a student of the roster.
func (b *Book) Wrote(who roster.Student, author quiz.Student) bool {
	return b.wasCalled(who.ID, author) || b.renamed.Wrote(b.Roster, who, author)
}

// MayResit reports whether the course file sets a resit for a student of the roster.
func (b *Book) MayResit(who roster.Student) bool {
	return slices.ContainsFunc(b.resits, func(x resit) bool { return x.who.who.ID == who.ID })
}

// HowToAccept returns the advice for a quiz that was written for somebody else. It returns
// "" if that is another student of the class.
func (b *Book) HowToAccept(who roster.Student, author quiz.Student) string {
	if isListed(author, b.Roster) {
		return ""
	}
	now := cmp.Or(who.Email, who.ID)
	n, _ := b.lookUp(coursefile.Value{Text: now}) // a student who is not on the roster is reported when the line is used
	for _, former := range []string{author.Email, author.ID, author.Name} {
		if _, taken := b.classmate(n, former); former != "" && !taken {
			return fmt.Sprintf("if that is the same person, add this to the course file: renamed: {%q: %q}", now, former)
		}
	}
	return ""
}

// checkQuizzes makes sure that a graded quiz counts only for the student for whom it was written.
func (b *Book) checkQuizzes() {
	handedIn := map[quiz.Student][]string{} // the folders that have each student's quiz
	for _, w := range b.Attempts {
		if folder := w.Submission.Origin.Owner(); w.author != nil && !slices.Contains(handedIn[*w.author], folder) {
			handedIn[*w.author] = append(handedIn[*w.author], folder)
		}
	}
	for i := range b.Attempts {
		w := &b.Attempts[i]
		if result := w.Verdict.Quiz; result != nil && !b.HasLeft(w.Student) {
			b.checkAnswers(w)
			if result.Student != nil {
				b.checkAuthor(w, *result.Student, handedIn[*result.Student])
			}
		}
	}
}

func (b *Book) checkAnswers(w *Attempt) {
	r := w.Verdict
	if numbers := r.Quiz.Unjudged(); numbers != "" {
		w.doubt("%s: the answers to these questions could not be judged, and earn no points: %s; read them, and confirm or correct the quiz's points by hand", r.Submission, numbers)
	}
	switch unanswered := slices.ContainsFunc(r.Quiz.Answers, func(a quiz.Answer) bool { return a.Given == "" }); {
	case !r.Quiz.Stray || !unanswered:
	case r.Untouched:
		w.Problem = "it has text outside the answer cells, and none in them; move the answers into the answer cells"
	default:
		w.doubt("%s has text outside the answer cells, which earns no points: check whether it has the missing answers, and confirm or correct the quiz's points by hand", r.Submission)
	}
}

func (b *Book) checkAuthor(w *Attempt, author quiz.Student, folders []string) {
	r, who := &w.Verdict, b.people.byID[w.Student]
	folder, resit := w.Submission.Origin.Owner(), false
	named, problem := fmt.Sprintf("it was written for %s, but handed in as %s", describe(author), cmp.Or(w.Team, describe(quiz.Student{ID: who.ID, Name: strings.TrimSpace(who.First + " " + who.Last), Email: who.Email}))), ""
	switch {
	case w.Team != "":
		members := b.stateRules().Index().Owners(w.Attempt, r.Exercise)
		if i := slices.IndexFunc(members, func(id string) bool { return b.isAuthor(b.people.byID[id], author) }); i >= 0 {
			w.Student, w.Team = members[i], ""
			return
		}
		problem = "that student is not a member"
	case b.isAuthor(who, author), w.isFromMoodle() && isParticipant(author, w.Submission.Origin.Number):
		return
	case w.isFromMoodle() && anonymous.MatchString(folder) && !anonymous.MatchString(author.ID):
		if len(folders) == 1 {
			b.unmask(w, author)
			return
		}
		problem = fmt.Sprintf("the same quiz is in the folders %s; reveal the identities in Moodle, and download again", strings.Join(folders, " and "))
	case b.Roster == nil: // a path alone does not prove that it is somebody else
		w.doubt("%s", MisnamedQuiz(r, author))
		return
	case !who.listed:
		problem = "rename the folder after its student, or remove it"
		if owner, listed := b.writtenFor(author); listed && w.Stranger { // it can only count for its author
			w.Student, w.Stranger, resit = owner.ID, false, w.Resit
		}
	case b.HowToAccept(who.Student, author) == "" && b.MayResit(who.Student) && !author.Resit:
		w.Empty = true // the resit takes its place
	default:
		problem = cmp.Or(b.HowToAccept(who.Student, author), "both are in the class, so find out why, and give points by hand")
		if b.HowToAccept(who.Student, author) == "" && !author.Resit {
			problem += " or set a resit"
		}
	}
	w.Problem, w.Resit = sandbox.Shown(named+"; "+problem), resit
	// Students see the report's error and note, so only the instructor's messages have the names.
	if w.Empty {
		b.note("%s: %s; it earns nothing, and the resit counts", r.Submission, sandbox.Shown(named))
	} else {
		w.doubt("%s: %s", r.Submission, sandbox.Shown(named))
	}
	r.Error = "The quiz was not graded: it was handed in under another name than the one for which it was written."
	r.Score, r.Checks, r.Quiz, r.Note, r.Untouched = 0, nil, nil, "", false
}

// MisnamedQuiz adds a note to the verdict on a quiz whose path does not name its author, and
// returns the warning for the instructor.
func MisnamedQuiz(v *verdict.Verdict, author quiz.Student) string {
	v.AddNote("The path of this quiz does not name the student for whom it was written.")
	return fmt.Sprintf("%s: This quiz was written for %s, whom its path does not name. Check who handed it in.", v.Submission, sandbox.Shown(author.String()))
}

// NamesAuthor reports whether the path of a quiz names the student for whom it was written.
func NamesAuthor(o collect.Origin, author quiz.Student) bool {
	words := strings.Fields(author.Name)
	isReversed := len(words) > 1 && sameName(words[len(words)-1]+strings.Join(words[:len(words)-1], ""), o.Name)
	return isCalled(author, o.Name) || isCalled(author, o.Number) || isReversed || isParticipant(author, o.Number)
}

// WithholdsKey reports whether the answers to the graded quiz must not be shown yet, and says why.
func (b *Book) WithholdsKey() bool { return WithholdsKey(b.course.Rules, &b.Notices) }

// WithholdsKey is [Book.WithholdsKey] for any rules.
func WithholdsKey(policy rules.Rules, notices *rules.Notices) bool {
	var e rules.Exercise
	if i := slices.IndexFunc(policy.Exercises, func(e rules.Exercise) bool { return e.Name == quiz.Graded.Name }); i >= 0 {
		e = policy.Exercises[i]
	}
	switch closes, unknown := policy.ClosesForEverybody(e), policy.UnknownExtension(e); {
	case !policy.WithholdsKey(e):
		if closes.IsZero() {
			notices.Decide("00b has no dates, so its pages and hints show the key: hand them out only when you accept no more answers, or set closes for it in the course file")
		}
		return false
	case closes.IsZero():
		notices.Decide("the key of 00b is withheld, because the quiz never closes: set closes for it in the course file")
	case unknown != "" && rules.DaysLate(closes, policy.Now) > 0:
		notices.Decide("the key of 00b is withheld, because the quiz may still be open for somebody: %s", unknown)
	default:
		notices.Note("the key of 00b is withheld until the quiz has closed for everybody: grade again after %s", rules.Minute(closes))
	}
	return true
}

// IsAnonymous reports whether a row of a worksheet hides its student.
func IsAnonymous(e roster.Entry) bool { return anonymous.MatchString(e.Student.String()) }

// isParticipant reports whether a quiz was written for the anonymous participant with a number.
// Moodle keeps that number when it reveals the identities.
func isParticipant(author quiz.Student, number string) bool {
	return anonymous.MatchString(author.ID) && strings.TrimLeftFunc(author.ID, func(r rune) bool { return !unicode.IsDigit(r) }) == number
}

// unmask takes the author of a quiz as the anonymous participant who has handed it in.
func (b *Book) unmask(w *Attempt, author quiz.Student) {
	b.note("marking is anonymous, so each quiz counts for the participant who handed it in, unless two have handed in the same one")
	who := b.people.byID[w.Student]
	who.author = &author
	b.people.byID[w.Student] = who
	if b.Roster != nil && !who.listed {
		if owner, ok := b.writtenFor(author); ok {
			b.unmasked[w.Student] = owner.ID
			w.Student, w.Stranger, w.isUnmasked = owner.ID, false, true
		}
	}
}

// writtenFor returns the student of the roster who is the author of a quiz.
func (b *Book) writtenFor(author quiz.Student) (roster.Student, bool) {
	for _, s := range b.Roster.Students {
		if b.Wrote(s, author) {
			return s, true
		}
	}
	return roster.Student{}, false
}

func (b *Book) isAuthor(who person, author quiz.Student) bool {
	if b.Roster != nil {
		return who.listed && b.Wrote(who.Student, author)
	}
	isNamed := func(id string) bool {
		return isCalled(author, id) || isCalled(author, strings.TrimRight(id, "_0123456789"))
	}
	return isNamed(who.ID) || !slices.ContainsFunc(b.people.ids, isNamed) &&
		slices.ContainsFunc(b.renamed, func(r rename) bool { return b.is(who.Student, r.who.who) && isCalled(author, r.former) })
}

// describe returns everything that identifies a student, so that a reader sees what differs.
func describe(s quiz.Student) string {
	return strings.Join(slices.Compact(slices.DeleteFunc([]string{s.Name, s.ID, s.Email}, func(part string) bool { return part == "" })), ", ")
}
