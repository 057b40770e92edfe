package generals

var checkHints = map[string]string{
	"chain":      "If every general needs all of his messages, which message can go missing without its sender noticing? Remember that messengers are numbered from 1.",
	"plans":      "Suppose that the first k messages arrive and the next messenger is caught. How many has each general received, and for which k do their decisions differ?",
	"calm":       "If no messenger is caught, both generals must reach level 5, because the key may be 5. Do you send a report in each of the five rounds, and does B learn the key?",
	"late-start": "A level is not the number of reports received. Do you keep reporting when nothing has arrived, and do you compute your level from the level in the report?",
	"losses":     "The two levels must never differ by more than 1. Also consider B when no report has arrived: what does he know about the key, and may he attack?",
	"wishes":     "A high level only shows that messages got through. Whose intentions must a general know before he attacks?",
}

var laterHints = map[string][]string{
	"chain": {
		"Draw the chain, and cut it at different places. In these plans, a general attacks only if he has received all of his messages. You need a cut that takes a message from one general, and none from the other.",
		"Nobody answers the last message, so its sender attacks whether it arrives or not. Its receiver stays if it is caught. For this check, `Catch` only has to return that messenger's number, which is `p.Messages`.",
	},
	"plans": {
		"Begin with all messages and take away one at a time. Each step changes what only one general has heard. With all messages both attack, and with none B stays. So there is a point at which their decisions differ, and you can search for it.",
		"In `Catch`, try each `k` from 0 to `p.Messages - 1` as the number of messages that arrive. Messages 1, 3, 5 … go to B, so B has `(k+1)/2` of them, and A has `k/2`. If `p.A[k/2]` differs from `p.B[(k+1)/2]`, return `k + 1`, the messenger who is caught. Go also requires a `return` after the loop, so return 0 there.",
	},
	"calm": {
		"Send a report in every round, whatever has arrived. It says everything: what I want, my level, and the key if I know it. Your new level is one more than the level in the other's report, unless yours is already higher. Decide once, when the fifth round ends.",
		"In `report`, call `sim.Broadcast(env, generals.Report{Wants: g.wants, Level: g.level, Key: g.key})`.\n" +
			"In `learn`, set `g.theirs` to `r.Wants`, and `g.level` to `max(g.level, r.Level+1)`. Set `g.key` to `max(g.key, r.Key)`, because B's first report has the key 0.",
		"In `attack`, return whether `g.wants` and `g.theirs` are both true, and `g.level` is at least `g.key`.\n" +
			"In `Timer`, add 1 to `g.rounds`. If it is still below `generals.Rounds`, do both: call `env.SetTimer(\"round\", generals.Round)`, and call `g.report(env)`. Otherwise, call `env.Output(generals.Decision{Attack: g.attack()})`.",
	},
	"late-start": {
		"A level does not count reports. Level 3 means: I know that the other knows that I have heard from him. If the early reports are caught, a later one must still bring everything that its receiver needs.",
		"In `report`, always include `g.wants` and `g.key`.\n" +
			"In `learn`, set `g.level` to `max(g.level, r.Level+1)`, and change it nowhere else.\n" +
			"In `Timer`, call `g.report(env)` for every new round, even if nothing has arrived.\n" +
			"In the debugger, look for a round without a report, or for levels that differ by more than 1.",
	},
	"losses": {
		"Only one key can split the generals if their levels differ by at most 1, and both compare them with the same key. If B has heard nothing, his level and his key are both 0, so that comparison alone would make him attack.",
		"In `learn`, set `g.key = max(g.key, r.Key)`, so that a 0 from B cannot erase A's key.\n" +
			"In `attack`, require `g.theirs`, which stays false until a report arrives, as well as `g.wants` and `g.level >= g.key`.\n" +
			"In the debugger, compare both generals' `level`, `key` and `theirs` when they decide.",
	},
	"wishes": {
		"There are three conditions for an attack: this general wants it, the other has reported that he wants it, and the level has reached the key. A general who stays must still output his `Decision`.",
		"In `report`, send `g.wants` as `Wants`.\n" +
			"In `learn`, copy `r.Wants` to `g.theirs`, instead of setting it to true.\n" +
			"In `attack`, join all three conditions with `&&`.\n" +
			"In the debugger, compare the attacker's field `theirs` with the other general's field `wants`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Draw the chain and cut it after k messages. Messages 1, 3, 5 … go to B and 2, 4, 6 … to A, so B has (k+1)/2 of them and A has k/2, rounded down.",
	"Begin with all messages and take away one at a time. Each step changes what one general has heard. With all messages both attack, and with none B stays. So there is a step at which only one of them changes its mind.",
	"A level does not count reports. Level 3 means: I know that the other knows that I have heard from it. Your new level is one more than the level in the other's report, unless your level is already higher.",
	"Send a report in every round, whatever has arrived. It says everything: what I want, my level, and the key if I know it. At dawn there are three conditions for an attack.",
	"report calls sim.Broadcast with a Report. learn sets g.theirs, and raises g.key and g.level with max, because B's first report has the key 0. Timer counts g.rounds. Until the last is over, it calls env.SetTimer and g.report; then it outputs Decision{Attack: g.attack()}.",
}
