- check: crash
  text: "env.Disk().Put(\"cast\", v.Cast)\n\tenv.Disk().Sync()"
  before: ""
