package failuredetector

var checkHints = map[string]string{
	"crash":   "A peer may crash before you have ever heard from it. From which moment do you measure its silence, and what makes your detector look at the time again?",
	"loss":    "A few heartbeats in a row can be lost while their sender is alive. How many heartbeats fit into your timeout, and how likely is it that all of them are lost?",
	"slow":    "What does a message from a suspected peer prove? Think about what you must output, and what you must reset so that you can suspect that peer again later.",
	"restart": "A restarted server has forgotten everything, and its clock does not start at zero. Does your detector rely on anything from before the restart, in its own fields or in a peer's heartbeats?",
	"adapt":   "A wrong suspicion shows that a timeout was too short. Whose timeout should grow, and whose must stay as it is?",
	"budget":  "Count the messages that you send to one peer in a second. Is more than one timer running, or do you also reply to heartbeats?",
}

var laterHints = map[string][]string{
	"crash": {
		"You can only judge a peer by its silence, which you measure from `Start` until you first hear from it. One timer is enough. Each time it expires, set it again, send a heartbeat to every peer, and look for peers that have been silent for too long. Output `Suspect` once, when you begin to suspect a peer.",
		"In `Start`, create the map with `d.Peers = map[sim.ID]*Peer{}`. For each `peer` in `env.Peers()`, set `d.Peers[peer]` to `&Peer{Heard: env.Now(), Patience: time.Second}`. After the loop, call `d.Timer(env, \"tick\")`.\n" +
			"In `Timer`, call `env.SetTimer(\"tick\", 100*ms)`, then `sim.Broadcast(env, failuredetector.Alive{})`, and then `d.look(env)`.",
		"In `look`, go through each `peer` in `env.Peers()`, and let `p` be `d.Peers[peer]`. The peer has been silent for `env.Now() - p.Heard`. If that exceeds `p.Patience` and `p.Suspected` is false, do both: set `p.Suspected` to true, and call `env.Output(failuredetector.Suspect{Who: peer})`.",
	},
	"loss": {
		"Each further heartbeat that fits into the timeout makes a wrong suspicion ten times less likely. Choose a timeout that covers many heartbeats, but is still well below the deadline of 2 s.",
		"In `Start`, give every peer a `Patience` of `time.Second`.\n" +
			"In `Timer`, call `env.SetTimer(\"tick\", 100*ms)`, and send a heartbeat every time. About ten heartbeats in a row must then be lost before you suspect a live peer.",
	},
	"slow": {
		"A message from a peer that you suspect proves that you were wrong. Announce that you trust it again, and also record that, because `look` skips the peers that are already suspected.",
		"In `forgive`, set `d.Peers[peer].Suspected` to false, and call `env.Output(failuredetector.Trust{Who: peer})`. The provided `Receive` updates `Heard` for you.",
	},
	"restart": {
		"After a restart, the clock may show an hour. A peer whose `Heard` is 0 then seems to have been silent for that long. Do not compare heartbeat numbers either: a server that has restarted starts counting again.",
		"In `Start`, set `Heard` to `env.Now()` for every peer, and only then call `d.Timer(env, \"tick\")`.\n" +
			"In the debugger, go to the restart and look at that server's `Peers`. It needs four entries, each with the current reading of its clock, and none of them suspected.",
	},
	"adapt": {
		"Whenever you were wrong about a peer, wait a little longer for that peer in future. Leave the other timeouts alone, since a crash of any other peer must still be detected within two seconds.",
		"In `Start`, keep the initial `Patience` of `time.Second`.\n" +
			"In `look`, compare each peer's silence with that peer's own `Patience`.\n" +
			"In `forgive`, add `500*ms` to `d.Peers[peer].Patience`, but use `min` to keep it at `8*time.Second` or less. After three mistakes, the timeout is 2.5 s.",
	},
	"budget": {
		"One heartbeat every 100 ms makes ten messages per second. In the worst case, detecting a crash takes the last heartbeat's delay, plus the `Patience`, plus one interval of the timer. That sum must stay below 2 s.",
		"In `Start`, begin with a `Patience` of `time.Second`.\n" +
			"In `Timer`, call `sim.Broadcast(env, failuredetector.Alive{})` once, outside any loop, and send heartbeats nowhere else. Set only one timer, with `env.SetTimer(\"tick\", 100*ms)`.\n" +
			"If the check still fails, step through one tick in the debugger: the server should send exactly four messages.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"You can only judge a peer by its silence. Remember when you last heard from each one. Set that time in Start for all of them, and update it whenever a message arrives.",
	"One timer is enough. Each time it expires, set it again, send a heartbeat to every peer, and look for peers that have been silent for too long. Output Suspect{Who: peer} once, when you begin to suspect a peer.",
	"A message from a peer that you suspect proves that you were wrong: output Trust{Who: peer}. Do not compare heartbeat numbers: a server that has restarted starts counting again.",
	"To learn from mistakes, keep a separate timeout (Patience) for each peer. Whenever you were wrong about a peer, add half a second to its timeout, up to a limit of eight seconds. Leave the other timeouts alone, since a crash of any other peer must still be detected within two seconds.",
}
