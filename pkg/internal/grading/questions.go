package grading

// holdsUploads reports whether a decision is open that may change any grade, so that nothing
// may be uploaded.
func (c *Class) holdsUploads() bool {
	return c.lost != nil || c.inventory.Refusals != nil || c.Book.HasConflict()
}

// isInQuestion reports whether a decision is open about a student's grade in an exercise, which
// is given by its full name. No upload has such a grade.
func (c *Class) isInQuestion(student, exercise string) bool {
	return c.questioned[[2]string{student, exercise}]
}

// question keeps a grade out of the uploads. The caller asks for the decision.
func (c *Class) question(student, exercise string) {
	if c.questioned == nil {
		c.questioned = map[[2]string]bool{}
	}
	c.questioned[[2]string{student, exercise}] = true
}

// questionUnusualGrades holds back the 0 of an untouched notebook, and points by hand above the maximum.
func (c *Class) questionUnusualGrades() {
	lines := replacingLines(c.marks)
	for _, r := range c.Reports {
		if line, _ := lines.of(r); r.Untouched && !r.ByHand && r.Unknown == "" || line.points > float64(r.MaxScore) {
			c.question(r.Student, r.Exercise)
		}
	}
}
