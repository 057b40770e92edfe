- check: client-crash
  text: "env.Disk().Put(\"memory\", c.Memory)\n\tenv.Disk().Sync()"
  before: ""
- check: bank-crash
  text: "env.Disk().Sync()"
  before: ""
- check: loss
  text: "receipt, found := s.find(env.Disk(), from, request.Number)"
  before: "_, receipt := env.Disk().Bounds(exactlyonce.Ledger)\nfound := false"
- check: loss
  text: "env.SetTimer(\"retry\", 200*time.Millisecond)"
  before: ""
- check: loss
  text: "len(c.Waiting) == 0 || c.Waiting[0].Number != reply.Number"
  before: "false"
