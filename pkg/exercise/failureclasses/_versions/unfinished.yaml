- check: totality
  text: "b.getReady(env, i, failureclasses.Ready(m))"
  before: "if !i.delivered {\ni.delivered = true\nenv.Output(failureclasses.Delivered(m))\n}"
- check: byzantine
  text: "if lied(log, id) {"
  before: "if false {"
