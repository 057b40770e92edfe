- check: memory
  text: "v.save(env)"
  before: ""
