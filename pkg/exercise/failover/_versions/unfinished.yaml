- check: repeat
  text: "!slices.ContainsFunc(s.Log, same)"
  before: "_ = same; true"
- check: power
  text: "s.save(env)"
  before: ""
- check: power
  text: "len(s.View.Members) == 0"
  before: "false"
- check: fencing
  text: "m.View != s.View.Number"
  before: "false"
- check: fencing
  text: "view.Number <= s.View.Number"
  before: "false"
- check: loss
  text: "env.SetTimer(\"again\", 100*ms)"
  before: ""
- check: loss
  text: "m.Round > s.Round"
  before: "true"
- check: loss
  text: "m.View == s.View.Number"
  before: "true"
- check: loss
  text: "max(s.Acked[from], m.Round)"
  before: "m.Round"
- check: loss
  text: "s.View, s.Round, s.Acked, s.Waiting = view, 0, [3]uint64{}, nil"
  before: "s.View = view"
