- check: adapt
  text: "p.Patience = min(p.Patience+500*time.Millisecond, 8*time.Second)"
  before: ""
- check: loss
  text: "Patience: time.Second"
  before: "Patience: 150 * ms"
