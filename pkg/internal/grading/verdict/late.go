package verdict

// The values of Report.Clock that are not the name of a platform.
const (
	byFile = "file"
	byGit  = "git"
)

// markedLate reports whether Canvas's marker is all that is known about the time.
func (r Report) markedLate() bool { return r.From.Origin.Late && r.HandedIn.IsZero() }

// lostPoints reports whether the penalty has lowered the result.
func (r Report) lostPoints() bool { return r.Judged() && r.Penalty > 0 && r.raw() > 0 }
