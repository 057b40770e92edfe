package crdt

var hints = []string{
	"Write down two states, and the state of a replica that has seen both. Then merge the result with one of the two again: nothing may change.",
	"Only replica 2 changes entry 2 of a counter, so the larger of two entries is the newer one. The state of a list only grows: an addition that is removed is put into Removed, and stays there.",
	"A Replica gives each addition the tag {its own ID, a number that it has never used}. To remove an element, put every one of its tags that is in Added into Removed.",
	"Send the whole List to the other replicas every 200 ms or so, and never stop: the network may have lost the last one. Merge each List that comes, and output what your list shows.",
	"In union, start from slices.Clone(a), and append each entry of b for which slices.Contains is false. Use it for both Added and Removed. In add, increase r.last, and use the tag crdt.Tag{Replica: env.ID(), N: r.last}.",
	"In Receive, merge with r.list = MergeLists(crdt.Lists{A: r.list, B: m}), and end with env.Output(crdt.Shown{Elements: r.list.Elements()}). Call env.SetTimer(\"tell\", 200*ms) in Start and in Timer, which also calls sim.Broadcast(env, r.list).",
}

var checkHints = map[string]string{
	"counter":   "Only one replica ever changes a given entry, and the entry only grows. Given two values of that entry, which one is more recent?",
	"list":      "Neither an addition nor a removal may be forgotten. What should happen to one that both lists contain?",
	"alone":     "An element that is added again must not look like the addition that was removed. What makes the two differ, and how many additions may one removal have to cover?",
	"spread":    "A timer fires only once. What keeps your replica sending, does its list eventually reach every other replica, and do you output Shown after a merge?",
	"partition": "Both sides add elements without hearing from each other. Can two replicas create the same tag, and does a removal affect only the additions that its replica has seen?",
	"storm":     "An old list may arrive after a newer one, and your latest list may be lost. Do you always merge rather than replace, and do you keep sending when nothing has changed?",
}
