package capregister

var hints = []string{
	"Begin with CP. Any two majorities of five servers share a server. So if a write has reached a majority by the time it finishes, which servers must a read ask to be sure to hear of it?",
	"A CP operation has two phases. First ask all servers for their versions, until a majority has answered, and take the newest. Then store a version at a majority: a write stores a new version, numbered one higher, and a read stores the version that it found. Then answer. Your own copy is one of the five.",
	"Count servers, not answers: a message may come twice. And while an operation is waiting, resend every 100 ms or so to the servers that have not answered.",
	"An AP server answers immediately, from its own copy. A Put makes a version with a number one higher than the one it holds. The server uses a timer to keep sending its version to all servers. A server that has an older version adopts it. If two numbers are equal, Writer decides, so that all servers decide in the same way.",
	"In begin, append o to c.Open, set o.Found to c.Copy and o.Heard to map[sim.ID]bool{env.ID(): true}, and call send. In send, loop over env.Peers(), skip those in o.Heard, and send a Store of o.Found if o.Storing is set, or else an Ask.",
	"In found, add the sender to o.Heard, and keep the newer version in o.Found. At a majority, a write replaces o.Found with a version numbered max(o.Found.N, c.Copy.N) + 1. Then keep o.Found in c.Copy if it is newer, set o.Storing, reset o.Heard to this server alone, and call send.",
	"In done, add the sender to o.Heard. At a majority, remove o from c.Open with slices.DeleteFunc, and output a Reply with o.Found.Value. To retransmit, call env.SetTimer(\"retry\", 100*ms) in begin and in Timer, which calls send for each open operation.",
	"An AP server calls sim.Broadcast(env, capregister.Store{Version: a.Copy}) after a Put and in Timer. Call env.SetTimer(\"offer\", 200*ms) only in Start and in Timer, because setting a timer again postpones it.",
}

var checkHints = map[string]string{
	"cp-calm":   "Trace one request through both phases. Does this server count itself in each phase, and does it start counting afresh for the second?",
	"cp-order":  "A read may see a write that has reached only one server. What must the read do before it answers, and what stops two concurrent writes from getting the same version?",
	"cp-cut":    "Messages sent across the partition are lost. What makes a waiting operation continue after the partition heals?",
	"cp-loss":   "Responses can be lost or duplicated. Do you count servers rather than messages, and does the timer keep running for as long as any operation is open?",
	"ap-always": "An AP server may be unable to reach any other server. Does anything in your handling of Get or Put wait for a message?",
	"ap-last":   "A write must replace the value that its client has just seen, although the clocks disagree. What can you derive the new version number from?",
	"ap-heal":   "The Store for a write may have been lost during the partition. How does the other side learn of that version, and do both sides pick the same winner when the numbers are equal?",
}
