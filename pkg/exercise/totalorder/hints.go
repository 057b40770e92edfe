package totalorder

var checkHints = map[string]string{
	"everybody": "The speaker must also deliver its own text, and a broadcast does not reach its sender. How does the text get into the speaker's queue, and when do you try to deliver?",
	"order":     "Before delivering a text, you must be sure that no earlier one is in flight. What must you have heard from each of the other processes, and how do you order equal timestamps?",
	"quiet":     "A process with nothing to say still has to let the others know its time. When does it do that, whom does it tell, and does such a message need an acknowledgement itself?",
	"overtake":  "The sequence number N shows whether an earlier message from that sender is missing. When the gap is filled, how many buffered messages may be ready?",
}

var laterHints = map[string][]string{
	"everybody": {
		"Every text waits in p.Queue, even at its own sender. Once a process has sent you a later time, nothing earlier can come from it. So each process acknowledges every text to all the others, and tries to deliver after every message. This check needs all seven functions.",
		"In tell, add 1 to p.Time and p.Sent, and broadcast a totalorder.Letter with p.Sent, p.Time and text. In hear, put letter.Time into p.Heard[from], and raise p.Time to at least that. If letter.Text is not empty, append a Waiting of letter.Time, from and letter.Text to p.Queue, and call p.tell(env, \"\"). In arrive, just call p.hear. In before, return by < than.From if the times are equal, and otherwise time < than.Time.",
		"In settled, return false if before(p.Heard[id], id, text) holds for any id in env.Peers(), and otherwise true. In deliver, loop while p.Queue has texts: find the earliest with before, return unless it is settled, remove it with slices.Delete, and output a totalorder.Deliver. In Receive, pass a totalorder.Letter to p.arrive. For a totalorder.Say, call p.tell, and then queue the text with p.Time and env.ID(). End Receive with p.deliver(env).",
	},
	"order": {
		"This check needs no new code. All processes sort the texts in the same way only if each text has the same time and sender in every queue. A process must also wait for all three others, including the slowest.",
		"In the debugger, compare a text's Time in the different queues. Receive must queue it after tell has advanced the clock, and hear must use letter.Time. Then look at Queue and Heard at the first wrong delivery. Make sure that deliver searches the whole queue for the earliest text, that before breaks ties by ID, and that settled tests every peer.",
	},
	"quiet": {
		"This check needs no new code. Only acknowledgements tell you the time of a silent process. They must reach everybody, and have a later time than the text. They are neither queued nor acknowledged themselves.",
		"In the debugger, find a text that stays in Queue, and see which entry of Heard is too low. In hear, set p.Heard[from] and raise p.Time for every letter. Only then, and only for a text, call p.tell(env, \"\"). Make sure that settled skips your own ID, that Receive always ends with p.deliver(env), and that deliver loops.",
	},
	"overtake": {
		"Hold each letter back until you have heard all earlier letters from its sender. This also applies to acknowledgements. One letter that fills a gap can release many others.",
		"In arrive, replace the call of p.hear: append the letter to p.Early[from], and start a loop. Search that list for the letter whose N is p.Seen[from]+1, and return if there is none. Otherwise, copy it into a variable, remove it with slices.Delete, add 1 to p.Seen[from], pass it to p.hear, and search again. Make sure that tell numbers every letter, from 1.",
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
