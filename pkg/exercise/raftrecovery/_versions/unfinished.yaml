- check: own
  text: "s.save(env)"
  before: "switch message.(type) { case Vote, Appended: s.save(env) }"
