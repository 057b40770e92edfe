- check: payments
  text: ", Payments: miner.fresh()"
  before: ""
- check: loss
  text: "!known && b.Parent != 0"
  before: "!known && false"
- check: loss
  text: "env.Send(from, b)"
  before: "_ = b"
