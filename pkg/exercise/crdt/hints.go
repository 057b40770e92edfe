package crdt

var checkHints = map[string]string{
	"counter":   "Only one replica ever changes a given entry, and the entry only grows. Given two values of that entry, which one is more recent?",
	"list":      "Neither an addition nor a removal may be forgotten. What should happen to one that both lists contain?",
	"alone":     "An element that is added again must not look like the addition that was removed. What makes the two differ, and how many additions may one removal have to cover?",
	"spread":    "A timer fires only once. What keeps your replica sending, does its list eventually reach every other replica, and do you output Shown after a merge?",
	"partition": "Both sides add elements without hearing from each other. Can two replicas create the same tag, and does a removal affect only the additions that its replica has seen?",
	"storm":     "An old list may arrive after a newer one, and your latest list may be lost. Do you always merge rather than replace, and do you keep sending when nothing has changed?",
}

var laterHints = map[string][]string{
	"counter": {
		"Only one replica changes each entry, and never decreases it, so the larger of two values is the newer one. This holds for Down as well as for Up. Adding the values would count changes twice.",
		"In MergeCounters, declare an empty crdt.Counter, and loop over the indices i of p.A.Up. Append the max of p.A.Up[i] and p.B.Up[i] to the new counter's Up, and do the same for Down. Return the counter after the loop.",
	},
	"list": {
		"The state of a list only grows. Added and Removed are two sets, and a merge takes the union of each, separately.",
		"In union, start from slices.Clone(a). Append each entry of b that slices.Contains does not find in this copy, and return the copy. In MergeLists, return a crdt.List whose Added is the union of p.A.Added and p.B.Added, and whose Removed is the union of the two Removed lists.",
	},
	"alone": {
		"A replica tags each addition with its own ID and a number that it has never used. To remove an element, it copies all of that element's additions into Removed. Nothing is ever deleted.",
		"In add, add 1 to r.last, and build a crdt.Tag from env.ID() and r.last. Append a crdt.Tagged with the element and this tag to r.list.Added. In remove, loop over r.list.Added. Append each entry with that Element to r.list.Removed, unless slices.Contains already finds it there.",
		"In Receive, switch on the type of the message m. Call r.add for a crdt.Add and r.remove for a crdt.Remove, with m.Element. For a crdt.List, pass crdt.Lists{A: r.list, B: m} to MergeLists, and store the result in r.list. After the switch, pass a crdt.Shown with r.list.Elements() to env.Output.",
	},
	"spread": {
		"Merging the same list twice does no harm, so you need not track what the others know. Send them your whole list at regular intervals.",
		"In Start, set a timer \"tell\" for 200*ms with env.SetTimer. In Timer, pass r.list to sim.Broadcast, and set the same timer again. Do not set it in Receive, because each change would postpone it. Make sure that Receive also outputs Shown after it has merged a crdt.List.",
	},
	"partition": {
		"This check needs no new code. An addition survives a concurrent removal only if its tag is new. The lists meet again only if the replicas are still sending when the partition heals.",
		"In the debugger, look at the tags of the wrong element in Added and Removed. Each call of add must create a tag from env.ID() and a higher r.last, even if the element is already shown. In remove, copy every matching entry of Added into Removed. If no lists are sent after the partition, make Timer broadcast and set its timer every time.",
	},
	"storm": {
		"This check needs no new code. Merging makes old and duplicated lists harmless, and the next broadcast replaces a lost one. Both rely on a replica never forgetting a removal.",
		"In the debugger, look for an event in which Added or Removed shrinks. Receive must store the result of MergeLists instead of the list that arrived, and nothing may clear Removed. If a replica is only behind, make Timer broadcast all of r.list every 200 ms, even when nothing has changed.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Write down two states, and the state of a replica that has seen both. Then merge the result with one of the two again: nothing may change.",
	"Only replica 2 changes entry 2 of a counter, so the larger of two entries is the newer one. The state of a list only grows: an addition that is removed is put into Removed, and stays there.",
	"A Replica gives each addition the tag {its own ID, a number that it has never used}. To remove an element, put every one of its tags that is in Added into Removed.",
	"Send the whole List to the other replicas every 200 ms or so, and never stop: the network may have lost the last one. Merge each List that comes, and output what your list shows.",
	"In union, start from slices.Clone(a), and append each entry of b for which slices.Contains is false. Use it for both Added and Removed. In add, increase r.last, and use the tag crdt.Tag{Replica: env.ID(), N: r.last}.",
	"In Receive, merge with r.list = MergeLists(crdt.Lists{A: r.list, B: m}), and end with env.Output(crdt.Shown{Elements: r.list.Elements()}). Call env.SetTimer(\"tell\", 200*ms) in Start and in Timer, which also calls sim.Broadcast(env, r.list).",
}
