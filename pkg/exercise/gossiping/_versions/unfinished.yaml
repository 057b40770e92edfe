- check: frugal-60
  text: "len(env.Peers()) <= 4 || env.ID() == 0 || peer == 0"
  before: "true"
- check: loss
  text: "slices.Clone(p.Owed)})\n\t\t\ts.arm(env)"
  before: "slices.Clone(p.Owed)})"
