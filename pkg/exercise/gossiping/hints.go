package gossiping

var hints = []string{
	"Which sites should a site tell about a value? All that it can reach, except the one that it got the value from. Pass on what is new to you, and nothing else.",
	"For each partner, keep a list of the values that it is not known to have. Send the list again whenever the timer expires. When a Got or a News from the partner contains a value, take the value off the list.",
	"Answer every News with a Got, even if nothing in it was new to you: your last Got may have been lost.",
	"One message can carry many values, so collect them until the timer expires. And if a site has 15 peers, it need not talk to all of them: let one site pass everything on, such as the one with the smallest ID.",
	"In hear, return if s.values contains the value. Otherwise append it, output Heard, append it to s.partners[i].Owed for each partner but the sender, and call arm. Use the index i, because the variable of a range loop is only a copy. In settle, use slices.DeleteFunc.",
	"In arm, call env.SetTimer(\"tell\", 250*ms) only if s.armed is false, and set it to true. In Timer, set it to false, send each partner what it is owed, and call arm if you sent anything. In Start, take a peer as a partner if len(env.Peers()) <= 4, or if either of you has the ID 0.",
}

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
