- check: headers
  text: "valid(m.Headers) && "
  before: ""
- check: work
  text: "work(m.Headers) > work(c.chain)"
  before: "len(m.Headers) > len(c.chain)"
