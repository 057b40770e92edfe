- check: restart
  text: "env.Disk().Put(\"sent\", w.sent)\n\tenv.Disk().Sync()"
  before: ""
- check: lies
  text: "h.Previous != previous || h.Difficulty < coin.MinDifficulty ||\n\t\t\th.Hash().Zeros() < h.Difficulty"
  before: "_ = previous; false"
