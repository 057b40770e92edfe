- check: memory
  text: "s.save(env)"
  before: ""
- check: stand
  text: "s.VotedFor = from\n\t\ts.wait(env)"
  before: "s.VotedFor = from"
- check: log
  text: " && s.upToDate(m)"
  before: ""
