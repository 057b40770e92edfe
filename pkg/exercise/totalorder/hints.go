package totalorder

var checkHints = map[string]string{
	"everybody": "The speaker must also deliver its own text, and a broadcast does not reach its sender. How does the text get into the speaker's queue, and when do you try to deliver?",
	"order":     "Before delivering a text, you must be sure that no earlier one is in flight. What must you have heard from each of the other processes, and how do you order equal timestamps?",
	"quiet":     "A process with nothing to say still has to let the others know its time. When does it do that, whom does it tell, and does such a message need an acknowledgement itself?",
	"overtake":  "The sequence number N shows whether an earlier message from that sender is missing. When the gap is filled, how many buffered messages may be ready?",
}

var laterHints = map[string][]string{
	"everybody": {
		"Every text waits in `p.Queue`, even at its own sender. Once a process has sent you a later time, nothing earlier can come from it. So each process acknowledges every text to all the others, and tries to deliver after every message. This check needs all seven functions.",
		"In `tell`, add 1 to `p.Time` and to `p.Sent`. Call `sim.Broadcast(env, totalorder.Letter{N: p.Sent, Time: p.Time, Text: text})`.\n" +
			"In `hear`, put `letter.Time` into `p.Heard[from]`, and set `p.Time = max(p.Time, letter.Time)`. If `letter.Text` is not empty, do both inside that `if`: set `p.Queue = append(p.Queue, Waiting{letter.Time, from, letter.Text})`, and call `p.tell(env, \"\")`.\n" +
			"In `before`, return `by < than.From` if the times are equal, and otherwise `time < than.Time`.",
		"In `settled`, return `false` if `before(p.Heard[id], id, text)` holds for any `id` in `env.Peers()`, and otherwise `true`.\n" +
			"In `deliver`, repeat all of this while `p.Queue` has texts. Use `before` to find the earliest `text` and its index `k`. Return unless `p.settled(env, text)`. Set `p.Queue = slices.Delete(p.Queue, k, k+1)`, and call `env.Output(totalorder.Deliver{Text: text.Text})`.\n" +
			"In `arrive`, just call `p.hear(env, from, letter)`.\n" +
			"In `Receive`, write `switch m := message.(type)`. For a `totalorder.Letter`, call `p.arrive(env, from, m)`. For a `totalorder.Say`, call `p.tell(env, m.Text)`, and then queue `Waiting{p.Time, env.ID(), m.Text}`. After the switch, call `p.deliver(env)`.",
	},
	"order": {
		"This check needs no new code. All processes sort the texts in the same way only if each text has the same time and sender in every queue. A process must also wait for all three others, including the slowest.",
		"In the debugger, compare a text's `Time` in the different queues. Then look at `Queue` and `Heard` at the first wrong delivery.\n" +
			"In `hear`, queue the text with `letter.Time`.\n" +
			"In `before`, break ties by ID.\n" +
			"In `settled`, test every peer.\n" +
			"In `deliver`, search the whole queue for the earliest text.\n" +
			"In `Receive`, queue the text after `tell` has advanced the clock.",
	},
	"quiet": {
		"This check needs no new code. Only acknowledgements tell you the time of a silent process. They must reach everybody, and have a later time than the text. They are neither queued nor acknowledged themselves.",
		"In the debugger, find a text that stays in `Queue`, and see which entry of `Heard` is too low.\n" +
			"In `hear`, set `p.Heard[from]` and raise `p.Time` for every letter. Only then, and only for a text, call `p.tell(env, \"\")`.\n" +
			"In `settled`, skip your own ID.\n" +
			"In `deliver`, use a loop.\n" +
			"In `Receive`, always end with `p.deliver(env)`.",
	},
	"overtake": {
		"Hold each letter back until you have heard all earlier letters from its sender. This also applies to acknowledgements. One letter that fills a gap can release many others.",
		"In `tell`, make sure that you number every letter, from 1.\n" +
			"In `arrive`, replace the call of `p.hear` with `p.Early[from] = append(p.Early[from], letter)` and a loop. In each pass, search that list for the index `k` of the letter whose `N` is `p.Seen[from]+1`. Return if there is none. Otherwise, do all four: copy that letter into `next`, set `p.Early[from] = slices.Delete(p.Early[from], k, k+1)`, add 1 to `p.Seen[from]`, and call `p.hear(env, from, next)`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Keep the texts in a queue, and look at the first one: could a text that belongs before it still arrive?",
	"Number the texts with a Lamport clock, and break ties by the sender's ID. Then all processes sort them in the same way.",
	"Once a process has sent you a message with a later timestamp, nothing earlier can come from it. So each process must acknowledge every text, and send the acknowledgement to all the others.",
	"If a message overtakes an older one, it is wrong to think that nothing earlier can come. Number your messages, and hold each one back until all messages before it have arrived.",
	"In tell, add 1 to p.Time and p.Sent, and pass a Letter with both to sim.Broadcast. In hear, put the time into p.Heard[from], and raise p.Time to it. If the letter has a text, append it to p.Queue and call p.tell(env, \"\"). For a Say, call tell, and queue the text with p.Time.",
	"In settled, return false if before(p.Heard[id], id, text) holds for any id in env.Peers(). In deliver, find the first text of the queue with before. If it is settled, remove it with slices.Delete, output it, and repeat. Call deliver at the end of Receive.",
	"In arrive, append the letter to p.Early[from]. As long as that list has a letter whose N is p.Seen[from]+1, remove it, add 1 to p.Seen[from], and pass it to hear.",
}
