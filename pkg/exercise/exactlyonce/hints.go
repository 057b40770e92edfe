package exactlyonce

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

var laterHints = map[string][]string{
	"perfect": {
		"The client numbers its deposits, and has only one request outstanding at a time: the first in `c.Waiting`. The bank appends an entry, and replies with that entry's index. The reply completes the request, so the client can send the next.",
		"In the Server's `Receive`, begin with `request := message.(exactlyonce.Request)`. Get the receipt with `_, receipt := env.Disk().Bounds(exactlyonce.Ledger)`. Let `entry` be `exactlyonce.Entry{Client: from, Number: request.Number, Amount: request.Amount}`, and call `env.Disk().Append(exactlyonce.Ledger, entry)`. Finally, answer with `env.Send(from, exactlyonce.Reply{Number: request.Number, Receipt: receipt})`.",
		"In `transmit`, call `env.Send(exactlyonce.Bank, c.Waiting[0])` if `len(c.Waiting) > 0`.\n" +
			"In `accept`, add 1 to `c.Last`, and let `request` be `exactlyonce.Request{Number: c.Last, Amount: deposit.Amount}`. Queue it with `c.Waiting = append(c.Waiting, request)`. If it is the only one there, call `c.transmit(env)`.\n" +
			"In `settle`, call `env.Output(exactlyonce.Done{Amount: c.Waiting[0].Amount, Receipt: reply.Receipt})`. Then shorten `c.Waiting` to `c.Waiting[1:]`, and call `c.transmit(env)`.",
	},
	"loss": {
		"The client sends its request again whenever its timer expires, until a reply with the same number arrives. The bank uses its ledger to recognise a retry: an `Entry` holds the client and the request's number. It looks for a matching entry before it appends, and replies in both cases.",
		"In `transmit`, call `env.SetTimer(\"retry\", 200*ms)` right after sending, inside the `if`.\n" +
			"In `settle`, return at the top if `c.Waiting` is empty, or if `reply.Number` differs from `c.Waiting[0].Number`. Test for the empty list first.\n" +
			"In `Timer`, call `c.transmit(env)`.",
		"In the Server's `Receive`, replace the line that calls `Bounds` with `receipt, found := s.find(env.Disk(), from, request.Number)`. Append only if `found` is false, but reply in both cases.\n" +
			"In `find`, begin with `_, end := disk.Bounds(exactlyonce.Ledger)`. For each index `i` below `end`, declare `var entry exactlyonce.Entry`, and fill it with `disk.At(exactlyonce.Ledger, i, &entry)`. If `entry.Client` equals `client` and `entry.Number` equals `number`, return `i, true`. After the loop, return `end, false`.",
	},
	"copies": {
		"Only the client and the number together identify a request. A duplicate can arrive after a hundred later deposits, so the bank must recognise all old requests. Likewise, an old reply must not complete the request that is waiting now.",
		"In `settle`, return at the top if `c.Waiting` is empty, or if `reply.Number` differs from `c.Waiting[0].Number`.\n" +
			"In `find`, search the whole ledger from index 0. Compare both `Client` and `Number`, and ignore `Amount`.\n" +
			"In the debugger, look for a duplicate that adds an entry or causes a `Done`.",
	},
	"answers": {
		"A client that retries has not received the reply. The bank must therefore answer every duplicate with the original receipt, and the client must never give up.",
		"In the Server's `Receive`, put the line with `env.Send` after the `if` block that appends, so that it also runs for a duplicate. Use the receipt from `find` in both cases.\n" +
			"In `transmit`, call `env.SetTimer(\"retry\", 200*ms)` each time you send.\n" +
			"In `Timer`, always call `c.transmit(env)`.",
	},
	"bank-crash": {
		"The ledger is the bank's only memory after a restart. An entry that has been appended can still be lost in a crash, until the disk has been synced.",
		"In the Server's `Receive`, call `env.Disk().Sync()` right after `Append`, and before you send the `Reply`. Recognise duplicates only with `find`, which reads the disk, and not with a field of the Server.",
	},
	"mid-crash": {
		"The order matters, since a crash can come between two lines. If the bank crashes before it replies, the client simply retries. If it crashes after replying but before syncing, a confirmed deposit is lost.",
		"In the Server's `Receive`, call `find` first. If the request is new, do both: append its entry, and then call `env.Disk().Sync()`. In either case, send the reply last. Write nothing else to the bank's disk, because a crash could keep one of two writes and lose the other.",
	},
	"client-crash": {
		"`c.Memory` holds the latest number and the unfinished requests, so the client must save it whenever it changes. After a restart, the client reads it back. Its timer is gone, so it must also start sending again.",
		"In `accept`, call `env.Disk().Put(\"memory\", c.Memory)` and `env.Disk().Sync()` right after appending to `c.Waiting`, outside the `if`.\n" +
			"In `settle`, make the same two calls right after shortening `c.Waiting`.\n" +
			"In `Start`, call `env.Disk().Get(\"memory\", &c.Memory)`, and then `c.transmit(env)`.",
	},
	"quiet": {
		"The bank only answers requests, so everything stops once the clients stop. A client whose `c.Waiting` is empty must send nothing, even if its last timer still expires.",
		"In `transmit`, put the lines with `env.Send` and `env.SetTimer` both inside `if len(c.Waiting) > 0`.\n" +
			"In `Timer`, only call `c.transmit(env)`. The bank needs no timer.\n" +
			"If the check still fails, look at the sender's `Waiting` in the debugger: `settle` must have removed every finished request.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Ask two questions, first about the bank and then about a client. How does it know that a deposit has been made? And how does it know that after a crash?",
	"The bank uses its ledger to recognise a duplicate: an Entry holds the client and the request's number. Look for a matching entry before you append, and reply in both cases: a client that retries has not received the reply.",
	"The client has only one request outstanding at a time. Send it, set the timer, and send it again when the timer expires. Only a reply with the same number completes the request. Then cancel the timer and send the next request.",
	"The order matters, since a crash can come between two lines. The bank appends, syncs, and sends. The client numbers the request, puts c.Memory on the disk, syncs, and sends. It saves again in settle, with env.Disk().Put(\"memory\", c.Memory) and Sync. Start calls env.Disk().Get(\"memory\", &c.Memory), and then transmit.",
}
