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
		"Only one replica changes each entry, and never decreases it, so the larger of two values is the newer one. This holds for `Down` as well as for `Up`. Adding the values would count changes twice.",
		"In `MergeCounters`, declare `var merged crdt.Counter`, and loop over the indices `i` of `p.A.Up`. Set `merged.Up = append(merged.Up, max(p.A.Up[i], p.B.Up[i]))`, and do the same for `Down`. Return the counter after the loop.",
	},
	"list": {
		"The state of a list only grows. `Added` and `Removed` are two sets, and a merge takes the union of each, separately.",
		"In `union`, start from `all := slices.Clone(a)`. For each `entry` of `b`, set `all = append(all, entry)` unless `slices.Contains(all, entry)`. Return `all` after the loop.\n" +
			"In `MergeLists`, return a `crdt.List` whose `Added` is `union(p.A.Added, p.B.Added)`, and whose `Removed` is the union of the two `Removed` lists.",
	},
	"alone": {
		"A replica tags each addition with its own ID and a number that it has never used. To remove an element, it copies all of that element's additions into `Removed`. Nothing is ever deleted.",
		"In `add`, add 1 to `r.last`, and build a `crdt.Tag` called `tag` from `env.ID()` and `r.last`. Set `r.list.Added = append(r.list.Added, crdt.Tagged{Element: element, Tag: tag})`.\n" +
			"In `remove`, look at each `entry` of `r.list.Added` with that `Element`. Unless `slices.Contains(r.list.Removed, entry)`, set `r.list.Removed = append(r.list.Removed, entry)`.",
		"In `Receive`, write `switch m := message.(type)`. For a `crdt.Add`, call `r.add(env, m.Element)`. For a `crdt.Remove`, call `r.remove(m.Element)`. For a `crdt.List`, set `r.list = MergeLists(crdt.Lists{A: r.list, B: m})`. After the switch, call `env.Output(crdt.Shown{Elements: r.list.Elements()})`.",
	},
	"spread": {
		"Merging the same list twice does no harm, so you need not track what the others know. Send them your whole list at regular intervals.",
		"In `Receive`, also output `Shown` after you merge a `crdt.List`. Set no timer here, because each change would postpone it.\n" +
			"In `Start`, call `env.SetTimer(\"tell\", 200*ms)`.\n" +
			"In `Timer`, call `sim.Broadcast(env, r.list)`, and set the same timer again.",
	},
	"partition": {
		"This check needs no new code. An addition survives a concurrent removal only if its tag is new. The lists meet again only if the replicas are still sending when the partition heals.",
		"In the debugger, look at the tags of the wrong element in `Added` and `Removed`.\n" +
			"In `add`, always create a tag from `env.ID()` and a higher `r.last`, even if the element is already shown.\n" +
			"In `remove`, copy every matching entry of `Added` into `Removed`.\n" +
			"In `Timer`, broadcast and set the timer every time, so that lists are still sent after the partition.",
	},
	"storm": {
		"This check needs no new code. Merging makes old and duplicated lists harmless, and the next broadcast replaces a lost one. Both rely on a replica never forgetting a removal.",
		"In the debugger, look for an event in which `Added` or `Removed` shrinks. `Receive` must store the result of `MergeLists` instead of the list that arrived, and nothing may clear `Removed`. If a replica is only behind, make `Timer` broadcast all of `r.list` every 200 ms, even when nothing has changed.",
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
