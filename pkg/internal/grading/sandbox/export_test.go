package sandbox

// What the tests of package sandbox_test need. They import the grader, which imports this package.
var (
	Update        = update
	Statements    = statements
	ColdNames     = coldNames
	UnusedFile    = unusedFile
	UnusedIn      = unusedIn
	NumberOf      = numberOf
	WithoutCold   = withoutCold
	FunctionNames = functionNames
	NoteCalls     = noteCalls
	RunOrdinary   = runOrdinary
)

// Departed reports whether a guest has failed to return, as it does from a trap.
func (p *Program) Departed() bool { return p.departed }
