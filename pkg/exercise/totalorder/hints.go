package totalorder

var hints = []string{
	"Keep the texts in a queue, and look at the first one: could a text that belongs before it still arrive?",
	"Number the texts with a Lamport clock, and break ties by the sender's ID. Then all processes sort them in the same way.",
	"Once a process has sent you a message with a later timestamp, nothing earlier can come from it. So each process must acknowledge every text, and send the acknowledgement to all the others.",
	"If a message overtakes an older one, it is wrong to think that nothing earlier can come. Number your messages, and hold each one back until all messages before it have arrived.",
	"In tell, add 1 to p.Time and p.Sent, and pass a Letter with both to sim.Broadcast. In hear, put the time into p.Heard[from], and raise p.Time to it. If the letter has a text, append it to p.Queue and call p.tell(env, \"\"). For a Say, call tell, and queue the text with p.Time.",
	"In settled, return false if before(p.Heard[id], id, text) holds for any id in env.Peers(). In deliver, find the first text of the queue with before. If it is settled, remove it with slices.Delete, output it, and repeat. Call deliver at the end of Receive.",
	"In arrive, append the letter to p.Early[from]. As long as that list has a letter whose N is p.Seen[from]+1, remove it, add 1 to p.Seen[from], and pass it to hear.",
}

var checkHints = map[string]string{
	"everybody": "The speaker must also deliver its own text, and a broadcast does not reach its sender. How does the text get into the speaker's queue, and when do you try to deliver?",
	"order":     "Before delivering a text, you must be sure that no earlier one is in flight. What must you have heard from each of the other processes, and how do you order equal timestamps?",
	"quiet":     "A process with nothing to say still has to let the others know its time. When does it do that, whom does it tell, and does such a message need an acknowledgement itself?",
	"overtake":  "The sequence number N shows whether an earlier message from that sender is missing. When the gap is filled, how many buffered messages may be ready?",
}
