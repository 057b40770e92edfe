package failureclasses

var checkHints = map[string]string{
	"crashed":   "How many messages does a correct process send in one round? Remember that a crash can come in the middle of a round, or before the first message.",
	"omitting":  "Find the first round in which one of the process's messages is missing. What could it do in a later round that a crashed process cannot?",
	"byzantine": "Compare pairs of messages from the same process, bearing in mind that the log is not sorted. Which pairs could a correct process never have sent?",
	"calm":      "Every process, including the origin, must deliver each broadcast exactly once. What tells two broadcasts apart if they have the same value?",
	"crash":     "The origin may crash after reaching only one process. What must that process do so that the others also deliver?",
	"omission":  "A faulty origin reaches only some processes, and you cannot know which. To whom should a process forward a broadcast that is new to it?",
	"silent":    "If f processes say nothing, exactly 2f + 1 are left. Does your process count its own echo, and does it wait for more than can ever arrive?",
	"two-faced": "The origin may send different values under the same number. How many of them may a correct process echo, and do you count the echoes separately for each value?",
	"repeats":   "Are you counting messages or processes? Think about what a second vote from the same sender does to your count.",
	"forged":    "Anyone can write any Origin into a Data. Which argument of onData tells you who really sent it?",
	"totality":  "Suppose that you are the only correct process to see enough echoes. What must the others hear before it is safe for you to deliver, and what makes them join in?",
}

var laterHints = map[string][]string{
	"crashed": {
		"A correct process sends one message to each other process in every round. This check has only correct and crashed processes, so a single missing message shows a crash, even in the last round.",
		"In `verdict`, begin with a variable `class` that is `failureclasses.Correct`. Loop over each `round` from 1 up to and including `log.Rounds`, and let `n` be `count(log, id, round)`. If `n` is below `log.Processes - 1`, set `class` to `failureclasses.Crashed`. Return `class` after the loop.",
	},
	"omitting": {
		"Look for the first round in which something is missing. If the process sent nothing in any later round, it has crashed, even if it sent some of that round's messages. If it did send something later, it omits.",
		"In `verdict`, keep a variable `class`, which becomes `failureclasses.Crashed` at the first incomplete round, and continue the loop. At the top of each round, return `failureclasses.Omitting` if `class` is already `Crashed` and `count(log, id, round)` is above 0. This test must come before the one that changes `class`.",
	},
	"byzantine": {
		"Two messages of one process are enough to prove a lie: either they have different values in one round, or the later one has the smaller value. If you try all pairs, neither the log's order nor silent rounds matter.",
		"In `verdict`, return `failureclasses.Byzantine` at the very top if `lied(log, id)` is true.\n" +
			"In `lied`, use two nested loops over `log.Sent`, with the messages `a` and `b`. Skip a pair unless both have `id` as `From`. Return true if their `Round` is equal and their `Value` differs, or if `a.Round < b.Round` and `a.Value > b.Value`. After the loops, return false.",
	},
	"calm": {
		"Remember which broadcasts, by origin and number, you have delivered. When a new `Data` arrives, send it to all peers and deliver it. Treat your own broadcasts the same way.",
		"In the Relay's `Receive`, use `switch m := message.(type)`. For `failureclasses.Say`, add 1 to `r.said`, and then call `r.accept(env, failureclasses.Data{Origin: env.ID(), Number: r.said, Value: m.Value})`. For `failureclasses.Data`, call `r.accept(env, m)`.",
		"In `accept`, set `r.delivered` to `map[Key]bool{}` if it is `nil`. Let `key` be `Key{m.Origin, m.Number}`, and return if `r.delivered[key]` is true. Otherwise, do all three: set it to true, call `sim.Broadcast(env, m)`, and call `env.Output(failureclasses.Delivered(m))`.",
	},
	"crash": {
		"A process that hears a broadcast may be the only survivor that knows of it. Every process must therefore pass on what it hears for the first time, even if later broadcasts have overtaken it.",
		"In `accept`, call `sim.Broadcast(env, m)` for every new broadcast, before you deliver it. Leave `m.Origin` and `m.Number` unchanged. Decide what is new with `r.delivered` and the whole `Key`, and not with the highest number so far.\n" +
			"In the debugger, look for a process that delivers without sending.",
	},
	"omission": {
		"A process that relays may also be faulty, so a broadcast can need several hops. Once any correct process has sent it to all peers, every correct process has it.",
		"In the Relay's `Receive`, call `r.accept(env, m)` for every `Data`, even if `from` is not its `Origin`.\n" +
			"In `accept`, send each new one to all peers with `sim.Broadcast(env, m)`.\n" +
			"In the debugger, find the first correct process that delivered the broadcast, and see whether it sent to the process that lacks it.",
	},
	"silent": {
		"For each broadcast, remember whether you have echoed and whether you have delivered. Also remember which processes have sent an echo, and for which value. Exactly 2f + 1 echoes must be enough, including your own, so send your echo to yourself as well.",
		"In `vote`, look up the sender with `_, known := words[from]`. If `known` is false, set `words[from]` to `value`. In either case, return how many values in `words` equal `value`.\n" +
			"In `onData`, let `i` be `b.instance(m)`. Return if `from` is not `m.Origin`, or if `i.echoed` is true. Otherwise, do both: set `i.echoed` to true, and call `lesson.SendAll(env, failureclasses.Echo(m))`.",
		"In `onEcho`, let `i` be `b.instance(failureclasses.Data(m))`, and call `vote(i.echoes, from, m.Value)`. If the result is at least `2*failureclasses.Faulty(env) + 1` and `i.delivered` is false, do both: set `i.delivered` to true, and call `env.Output(failureclasses.Delivered(m))`.",
	},
	"two-faced": {
		"Any two quorums share a correct process. If that process echoes only one value per broadcast, two different values cannot both get a quorum.",
		"In `vote`, count only the entries of `words` that equal `value`, instead of returning `len(words)`.\n" +
			"In `onData`, return if the instance's field `echoed` is true. Set it to true when you echo.\n" +
			"In `onEcho`, require at least `2*failureclasses.Faulty(env) + 1` votes.\n" +
			"In the debugger, compare the echoes of the two processes that disagree.",
	},
	"repeats": {
		"A quorum consists of different processes, so a repeated echo must not raise the count. It also must not make you deliver again once you have a quorum.",
		"In `vote`, store `value` in `words[from]` only if that sender has no entry yet. Compute the result from `words` each time, instead of keeping a counter of messages.\n" +
			"In `onEcho`, output `Delivered` only if the instance's field `delivered` is false. Set it to true when you deliver.",
	},
	"forged": {
		"Echo only a `Data` that the origin itself has sent. A forged value then gets at most the f echoes of the Byzantine processes, which are not a quorum.",
		"In `onData`, return at the top if `from` differs from `m.Origin`. Do that before you set `echoed`, or a forged `Data` would stop you from echoing the real one.\n" +
			"In `onEcho`, call `vote(i.echoes, from, m.Value)`: the sender is `from`, and not `m.Origin`.",
	},
	"totality": {
		"Among f + 1 senders of `Ready`, at least one is correct, so it is safe to join them. Among 2f + 1 senders, at least f + 1 are correct, and everybody will hear those and join. Only then is it safe to deliver.",
		"In `onEcho`, remove the output and every use of `i.delivered`. At a quorum of echoes, call `b.getReady(env, i, failureclasses.Ready(m))` instead.\n" +
			"In `getReady`, return if `i.ready` is true. Otherwise, do both: set it to true, and call `lesson.SendAll(env, m)`.",
		"In `onReady`, let `f` be `failureclasses.Faulty(env)`, let `i` be `b.instance(failureclasses.Data(m))`, and let `n` be `vote(i.readies, from, m.Value)`. If `n` is at least `f + 1`, call `b.getReady(env, i, m)`. Then use a separate `if`. When `n` is at least `2*f + 1` and `i.delivered` is false, do both: set `i.delivered` to true, and call `env.Output(failureclasses.Delivered(m))`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"These are three small programs. Classify looks back at a log and asks what each process can be blamed for. The Relay passes on what it hears for the first time. Bracha waits for two rounds of votes before it delivers. Write them in this order. Each earns its own points.",
	"Classify, for one process: has it sent two different values in one round, or a smaller value than in an earlier round? Then it is Byzantine. Otherwise, look for the first round in which something is missing. If it sent nothing in any later round, it has crashed, even if it sent some of that round's messages. If it did send something later, it omits.",
	"The Relay: remember which broadcasts, by origin and number, you have delivered. When a new Data arrives, send it to all peers and deliver it. Treat your own broadcasts the same way.",
	"Bracha: for each broadcast, remember whether you have echoed, are ready, and have delivered. For echoes and for readies, remember which processes have sent one, and for which value. Also count your own.",
	"Bracha's rules, for n = 3f + 1: echo the first Data that the origin itself sends. Become ready after 2f + 1 echoes of a value, or after f + 1 readies. Deliver after 2f + 1 readies. Do each of these only once per broadcast.",
}
