package exactlyonce

var hints = []string{
	"Ask two questions, first about the bank and then about a client. How does it know that a deposit has been made? And how does it know that after a crash?",
	"The bank uses its ledger to recognise a duplicate: an Entry holds the client and the request's number. Look for a matching entry before you append, and reply in both cases: a client that retries has not received the reply.",
	"The client has only one request outstanding at a time. Send it, set the timer, and send it again when the timer expires. Only a reply with the same number completes the request. Then cancel the timer and send the next request.",
	"The order matters, since a crash can come between two lines. The bank appends, syncs, and sends. The client numbers the request, puts c.Memory on the disk, syncs, and sends. It saves again in settle, with env.Disk().Put(\"memory\", c.Memory) and Sync. Start calls env.Disk().Get(\"memory\", &c.Memory), and then transmit.",
}

var checkHints = map[string]string{
	"perfect":      "Follow one deposit from Deposit through Request and Reply to Done. Which method sends each of these, and what starts the next waiting request?",
	"loss":         "A client cannot tell a lost request from a lost reply. What can it do if it has heard nothing for some time, and what tells it that this time has passed?",
	"copies":       "Both requests and replies can arrive twice. What identifies a request, given that amounts repeat and that Ann and Ben use the same numbers?",
	"answers":      "The client keeps retrying because it has never seen a reply. What does it need from a bank that has already made the deposit?",
	"bank-crash":   "The bank's fields are empty after a restart. Where can it still find out which requests it has already applied?",
	"mid-crash":    "Imagine a crash after each line of the bank's Receive. Is there a point at which the client has been told about an entry that is not yet safely on disk?",
	"client-crash": "A restarted client has lost its fields and its timer. What must it have saved in order to finish its deposits without reusing a number, and what makes it send again?",
	"quiet":        "What does your retry timer do when it fires and no request is waiting?",
}
