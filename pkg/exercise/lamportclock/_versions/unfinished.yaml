- check: restart
  text: "env.Disk().Put(\"time\", p.Time)\n\tenv.Disk().Sync()"
  before: ""
