- check: old-terms
  text: " && s.term(n) == s.Term"
  before: ""
- check: commit
  text: "s.advance(env)"
  before: ""
- check: apply
  text: "s.commit(env, min(m.Commit, end))"
  before: ""
- check: conflict
  text: "!s.matches(index, e.Term)"
  before: "_ = e; index > uint64(len(s.Log))"
