package failuredetector

var hints = []string{
	"You can only judge a peer by its silence. Remember when you last heard from each one. Set that time in Start for all of them, and update it whenever a message arrives.",
	"One timer is enough. Each time it expires, set it again, send a heartbeat to every peer, and look for peers that have been silent for too long. Output Suspect{Who: peer} once, when you begin to suspect a peer.",
	"A message from a peer that you suspect proves that you were wrong: output Trust{Who: peer}. Do not compare heartbeat numbers: a server that has restarted starts counting again.",
	"To learn from mistakes, keep a separate timeout (Patience) for each peer. Whenever you were wrong about a peer, add half a second to its timeout. Leave the other timeouts alone, since a crash of any other peer must still be detected within two seconds.",
}

var checkHints = map[string]string{
	"crash":   "A peer may crash before you have ever heard from it. From which moment do you measure its silence, and what makes your detector look at the time again?",
	"loss":    "A few heartbeats in a row can be lost while their sender is alive. How many heartbeats fit into your timeout, and how likely is it that all of them are lost?",
	"slow":    "What does a message from a suspected peer prove? Think about what you must output, and what you must reset so that you can suspect that peer again later.",
	"restart": "A restarted server has forgotten everything, and its clock does not start at zero. Does your detector rely on anything from before the restart, in its own fields or in a peer's heartbeats?",
	"adapt":   "A wrong suspicion shows that a timeout was too short. Whose timeout should grow, and whose must stay as it is?",
	"budget":  "Count the messages that you send to one peer in a second. Is more than one timer running, or do you also reply to heartbeats?",
}
