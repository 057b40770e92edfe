package capregister

var checkHints = map[string]string{
	"cp-calm":   "Trace one request through both phases. Does this server count itself in each phase, and does it start counting afresh for the second?",
	"cp-order":  "A read may see a write that has reached only one server. What must the read do before it answers, and what stops two concurrent writes from getting the same version?",
	"cp-cut":    "Messages sent across the partition are lost. What makes a waiting operation continue after the partition heals?",
	"cp-loss":   "Responses can be lost or duplicated. Do you count servers rather than messages, and does the timer keep firing for as long as any operation is open, even while new requests arrive?",
	"ap-always": "An AP server may be unable to reach any other server. Does anything in your handling of Get or Put wait for a message?",
	"ap-last":   "A write must replace the value that its client has just seen, although the clocks disagree. What can you derive the new version number from?",
	"ap-heal":   "The Store for a write may have been lost during the partition. How does the other side learn of that version, and do both sides pick the same winner when the numbers are equal?",
}

var laterHints = map[string][]string{
	"cp-calm": {
		"A CP operation has two phases. First ask all servers for their versions, until a majority has answered, and take the newest. Then store a version at a majority: a write stores a new version with a higher number, and a read stores the version that it found. Then answer. Your own copy is one of the five.",
		"In `newer`, return `a.N > b.N` if the numbers differ, and otherwise `a.Writer > b.Writer`.\n" +
			"In `serve`, use `switch m := message.(type)`. For `capregister.Ask`, call `env.Send(from, capregister.Copy{Op: m.Op, Version: c.Copy})`. For `capregister.Store`, set `c.Copy` to `m.Version` if `newer(m.Version, c.Copy)`. Answer every `Store`, newer or not, with `env.Send(from, capregister.Stored{Op: m.Op})`.",
		"In `send`, go through each `peer` in `env.Peers()`, and skip it if `o.Heard[peer]` is true. For the others, call `env.Send(peer, capregister.Store{Op: o.Op, Version: o.Found})` if `o.Storing` is true, or else `env.Send(peer, capregister.Ask{Op: o.Op})`.\n" +
			"In `begin`, add the operation with `c.Open = append(c.Open, o)`. Set `o.Found` to `c.Copy` and `o.Heard` to `map[sim.ID]bool{env.ID(): true}`, and call `c.send(env, o)`.",
		"In `found`, set `o.Heard[from]` to true. If `newer(version, o.Found)`, set `o.Found` to `version`. Return if `len(o.Heard)` is below `capregister.Majority`. If `o.Write` is true, set `o.Found` to `capregister.Version{N: max(o.Found.N, c.Copy.N) + 1, Writer: env.ID(), Value: o.Value}`.\n" +
			"The rest is for both reads and writes. If `newer(o.Found, c.Copy)`, set `c.Copy` to `o.Found`. After that `if`, set `o.Storing` to true, reset `o.Heard` as in `begin`, and call `c.send(env, o)`.",
		"In `done`, set `o.Heard[from]` to true. Return if `len(o.Heard)` is below `capregister.Majority`. Find the operation with `i := slices.Index(c.Open, o)`, and remove it with `c.Open = slices.Delete(c.Open, i, i+1)`. Then call `env.Output(capregister.Reply{Op: o.Op, Value: o.Found.Value})`.",
	},
	"cp-order": {
		"A read must store what it found at a majority before it answers, or the next read could return an older value. Other operations can also change `c.Copy` while this one waits. That copy must never get older, and a new write needs a number above it.",
		"In `newer`, let `Writer` break ties.\n" +
			"In `serve`, replace `c.Copy` only with a newer version.\n" +
			"In `found`, do the same. Start the second phase for reads as well as writes, and number a write `max(o.Found.N, c.Copy.N) + 1`.\n" +
			"In `done`, reply with `o.Found.Value`, and not with `c.Copy.Value`.\n" +
			"In the debugger, look for a `Copy` that gets older, or two writes with the same `N` and `Writer`.",
	},
	"cp-cut": {
		"While an operation is waiting, retransmit every 100 ms or so to the servers that have not answered. Your `send` already picks those servers and the right message, and one timer can serve all open operations.",
		"At the end of `begin`, call `env.SetTimer(\"retry\", 100*ms)` if `len(c.Open)` is 1. If other operations are open, the timer is already running, and setting it again would postpone it.\n" +
			"In CP's `Timer`, call `c.send(env, o)` for each operation `o` in `c.Open`. After that loop, set the same timer again if `c.Open` is not empty.",
	},
	"cp-loss": {
		"Count servers, not answers, because a message may arrive twice. An answer can also be lost, so a server must answer a repeated `Ask` or `Store` again, even if it changes nothing.",
		"In `serve`, answer every `Store`.\n" +
			"In `begin`, set the timer only if `len(c.Open)` is 1, so that new requests do not postpone it.\n" +
			"In `found`, set `o.Heard[from]` to true, and compare `len(o.Heard)` with `capregister.Majority`. Reset `o.Heard` to this server alone between the phases.\n" +
			"In `done`, count in the same way, and do not cancel the timer.\n" +
			"In `Timer`, call `c.send(env, o)` for each `o` in `c.Open`, and set the timer again.\n" +
			"In the debugger, watch `Heard` and `Storing` of the operation that fails.",
	},
	"ap-always": {
		"An AP server answers immediately, from its own copy. A `Put` makes a version with a number one higher than the one it holds. The server tells the others without waiting for them, and a server that has an older version adopts the new one.",
		"In AP's `Receive`, use `switch m := message.(type)`.\n" +
			"For `capregister.Get`, call `env.Output(capregister.Reply{Op: m.Op, Value: a.Copy.Value})`.\n" +
			"For `capregister.Put`, set `a.Copy` to `capregister.Version{N: a.Copy.N + 1, Writer: env.ID(), Value: m.Value}`. Then call `env.Output(capregister.Reply{Op: m.Op})` and `sim.Broadcast(env, capregister.Store{Version: a.Copy})`.\n" +
			"For `capregister.Store`, set `a.Copy` to `m.Version` if `newer(m.Version, a.Copy)`.",
	},
	"ap-last": {
		"A client has seen nothing newer than its server's copy. A version with the next number therefore replaces all that the client has seen, provided that no server ever goes back to an older version.",
		"In AP's `Receive`, for a `Put`, number the version `a.Copy.N + 1`, without using a clock or a separate counter. Keep it in `a.Copy`, and call `sim.Broadcast(env, capregister.Store{Version: a.Copy})`. For a `Store`, adopt the whole `m.Version`, but only if `newer(m.Version, a.Copy)`.\n" +
			"In the debugger, look for an event that lowers a server's `Copy.N`.",
	},
	"ap-heal": {
		"Every server uses a timer to keep sending its version to all the others, whoever wrote it. A server that has an older version adopts it. If two numbers are equal, `Writer` decides, so that all servers decide in the same way.",
		"In AP's `Receive`, handle a `Store` by setting `a.Copy` to `m.Version` if `newer(m.Version, a.Copy)`. Set no timer there, because setting a timer again postpones it.\n" +
			"In AP's `Start`, call `env.SetTimer(\"offer\", 200*ms)`.\n" +
			"In AP's `Timer`, call `sim.Broadcast(env, capregister.Store{Version: a.Copy})`, and set the same timer again.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Begin with CP. Any two majorities of five servers share a server. So if a write has reached a majority by the time it finishes, which servers must a read ask to be sure to hear of it?",
	"A CP operation has two phases. First ask all servers for their versions, until a majority has answered, and take the newest. Then store a version at a majority: a write stores a new version, numbered one higher, and a read stores the version that it found. Then answer. Your own copy is one of the five.",
	"Count servers, not answers: a message may come twice. And while an operation is waiting, resend every 100 ms or so to the servers that have not answered.",
	"An AP server answers immediately, from its own copy. A Put makes a version with a number one higher than the one it holds. The server uses a timer to keep sending its version to all servers. A server that has an older version adopts it. If two numbers are equal, Writer decides, so that all servers decide in the same way.",
	"In begin, append o to c.Open, set o.Found to c.Copy and o.Heard to map[sim.ID]bool{env.ID(): true}, and call send. In send, loop over env.Peers(), skip those in o.Heard, and send a Store of o.Found if o.Storing is set, or else an Ask.",
	"In found, add the sender to o.Heard, and keep the newer version in o.Found. At a majority, a write replaces o.Found with a version numbered max(o.Found.N, c.Copy.N) + 1. Then keep o.Found in c.Copy if it is newer, set o.Storing, reset o.Heard to this server alone, and call send.",
	"In done, add the sender to o.Heard. At a majority, remove o from c.Open with slices.DeleteFunc, and output a Reply with o.Found.Value. To retransmit, call env.SetTimer(\"retry\", 100*ms) in Timer, which calls send for each open operation. Also call it in begin, but only if len(c.Open) is 1, because setting a timer again postpones it.",
	"An AP server calls sim.Broadcast(env, capregister.Store{Version: a.Copy}) after a Put and in Timer. Call env.SetTimer(\"offer\", 200*ms) only in Start and in Timer, because setting a timer again postpones it.",
}
