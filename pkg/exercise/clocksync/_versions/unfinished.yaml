- check: storm
  text: "offset.Bound > 2*time.Millisecond"
  before: "false"
- check: smooth
  text: "200 * offset.By.Abs()"
  before: "time.Duration(0)"
