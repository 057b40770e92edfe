- check: cp-cut
  text: "env.SetTimer(\"retry\", 100*ms)"
  before: ""
