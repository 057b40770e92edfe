- check: patience
  text: "env.Rand().Duration(sim.Uniform(150*ms, 450*ms))"
  before: "300*ms"
- check: numbers
  text: "\tenv.Disk().Put(\"round\", p.round)\n\tenv.Disk().Sync()\n\tp.n = 16*p.round + uint64(env.ID())"
  before: "\tp.n = p.round"
- check: numbers
  text: "m.Promised/16"
  before: "m.Promised"
- check: highest
  text: "p.value = p.choose()"
  before: "p.value = p.wish"
- check: memory
  text: "a.save(env)"
  before: ""
- check: accept
  text: ", Before: a.Before, Value: a.Value"
  before: ""
