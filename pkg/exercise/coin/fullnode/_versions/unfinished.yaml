- check: restart
  text: "env.Disk().Append(\"blocks\", queue[0])\n\t\tenv.Disk().Sync()"
  before: ""
- check: parents
  text: "n.hold(env, from, b)"
  before: ""
- check: reorganise
  text: "candidates = slices.Concat(abandoned.Payments, candidates)"
  before: ""
