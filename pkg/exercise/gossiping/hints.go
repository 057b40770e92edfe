package gossiping

var checkHints = map[string]string{
	"calm":      "On the grid, a value reaches most sites only through other sites. What do you do with a value that is new to you, and with one that you already have?",
	"loss":      "Sending a value does not mean that the partner has it. Which messages do prove that, and what happens until one of them arrives?",
	"partition": "A link may be down for a minute. Is your timer still running by then, and is the value still on the partner's Owed list?",
	"quiet":     "A partner keeps sending until it gets an acknowledgement, and acknowledgements can be lost. Do you acknowledge a News that contains nothing new?",
	"frugal-60": "If all 15 peers are partners, every value crosses almost every link. How few links would still connect all sixteen sites?",
	"frugal-25": "Even on the fewest possible links, a value and its acknowledgements cost 30 messages. How can several values share that cost?",
	"frugal-12": "A new value arrives every 50 ms, and you have 3 s to spread it. How long can a site collect values before it sends them, and do you resend before an acknowledgement could have arrived?",
	"quick":     "Each hop costs a message delay plus the wait for your timer. How many hops does the longest route between two sites have, and does that fit into 1 s?",
}

var laterHints = map[string][]string{
	"calm": {
		"Pass on what is new to you, to every partner except the one that it came from. Each partner's `Owed` lists the values that it is not known to have. Change that list through `s.partners[i]`, because the variable of a range loop is only a copy.",
		"In `Start`, set `s.partners = append(s.partners, Partner{ID: peer})` for each `peer` in `env.Peers()`.\n" +
			"In `arm`, if `s.armed` is false, do both: set it to `true`, and call `env.SetTimer(\"tell\", 200*ms)`.\n" +
			"In `Timer`, set `s.armed = false`. For each partner `p` whose `Owed` is not empty, call `env.Send(p.ID, gossiping.News{Values: slices.Clone(p.Owed)})`. The message gets a copy, because the list will change.",
		"In `hear`, return if `slices.Contains(s.values, value)`. Then append `value` to `s.values`, and to `s.partners[i].Owed` for each partner except `from`. After that loop, call `env.Output(gossiping.Heard{Value: value})` and `s.arm(env)`.\n" +
			"In `settle`, find the index `i` of that partner, and keep in `s.partners[i].Owed` only what is not in `values`.\n" +
			"In `Receive`, write `switch m := message.(type)`. For a `gossiping.Broadcast`, call `s.hear(env, m.Value, from)`. For a `gossiping.Got`, call `s.settle(from, m.Values)`. For a `gossiping.News`, call `s.hear(env, value, from)` for each value, and after that loop `s.settle(from, m.Values)` and `env.Send(from, gossiping.Got{Values: m.Values})`.",
	},
	"loss": {
		"A value stays owed until a `Got` or a `News` from that partner contains it. While anything is owed, the timer must keep running, so that the value is sent again.",
		"In `Timer`, first set `s.armed` to `false`. Then call `s.arm(env)` whenever you send a partner its `News`. Do not clear `Owed` there: only `settle` may remove values, and only for the partner whose message contained them.",
	},
	"partition": {
		"To a site, a partition is just a long series of lost messages. It needs no new code if your retries have no limit, and each one carries everything that is owed.",
		"In the debugger, look at a site that has the value when the partition heals. The value must still be in `Owed` for its partners on the other side, and the timer must still fire.\n" +
			"In `Timer`, clear `s.armed` first, and send each whole `Owed` list. If you sent anything, call `s.arm(env)`. Remove any limit on the attempts.\n" +
			"In `hear`, also call `s.arm(env)`.",
	},
	"quiet": {
		"The sites fall silent when every `Owed` list is empty. So answer every `News` with a `Got`, even if nothing in it was new to you: your last `Got` may have been lost.",
		"In `Timer`, skip each partner whose `Owed` is empty.\n" +
			"In `settle`, assign to `s.partners[i].Owed` instead of a loop variable, or the list will not shrink.\n" +
			"In `Receive`, answer every `gossiping.News` with `env.Send(from, gossiping.Got{Values: m.Values})`. For a `Got`, call `s.settle(from, m.Values)` and send nothing.",
	},
	"frugal-60": {
		"A site with 15 peers need not talk to all of them. Let one site pass everything on, such as the one with the smallest ID. On the grid, a site still needs its neighbours.",
		"In `Start`, take a peer as a partner only in three cases: `len(env.Peers())` is at most 4, your own `env.ID()` is 0, or the peer's ID is 0.",
	},
	"frugal-25": {
		"One message can carry many values, so collect them until the timer expires. One `Got` can then acknowledge them all.",
		"In `Timer`, send a partner's whole `Owed` list in one `News`. Send `News` nowhere else.\n" +
			"In `hear`, only add to those lists and call `s.arm(env)`, which should wait at least `200*ms`.\n" +
			"In `Receive`, send one `Got` for each `News`, outside the loop over its values.",
	},
	"frugal-12": {
		"A longer wait puts more values into each message. A `News` and its `Got` take up to 200 ms together, so a shorter wait also resends values that have already arrived.",
		"In `arm`, call `env.SetTimer(\"tell\", 250*ms)` only if `s.armed` is false.\n" +
			"In `Timer`, skip each partner whose `Owed` is empty.\n" +
			"In `hear`, do not add a value to the `Owed` of the partner that sent it.",
	},
	"quick": {
		"If one site passes everything on, a value needs at most two hops. Each takes up to 100 ms plus the wait for the timer, so that wait must stay below 400 ms.",
		"In `Start`, on the full network, give site 0 all its peers as partners, and every other site only site 0.\n" +
			"In `arm`, wait `250*ms`, and leave the timer alone while `s.armed` is true. Otherwise, each new value postpones it, and the debugger shows `Owed` growing while nothing is sent.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Which sites should a site tell about a value? All that it can reach, except the one that it got the value from. Pass on what is new to you, and nothing else.",
	"For each partner, keep a list of the values that it is not known to have. Send the list again whenever the timer expires. When a Got or a News from the partner contains a value, take the value off the list.",
	"Answer every News with a Got, even if nothing in it was new to you: your last Got may have been lost.",
	"One message can carry many values, so collect them until the timer expires. And if a site has 15 peers, it need not talk to all of them: let one site pass everything on, such as the one with the smallest ID.",
	"In hear, return if s.values contains the value. Otherwise append it, output Heard, append it to s.partners[i].Owed for each partner but the sender, and call arm. Use the index i, because the variable of a range loop is only a copy. In settle, use slices.DeleteFunc.",
	"In arm, call env.SetTimer(\"tell\", 250*ms) only if s.armed is false, and set it to true. In Timer, set it to false, send each partner what it is owed, and call arm if you sent anything. In Start, take a peer as a partner if len(env.Peers()) <= 4, or if either of you has the ID 0.",
}
