package generals

var hints = []string{
	"Draw the chain and cut it after k messages. Messages 1, 3, 5 … go to B and 2, 4, 6 … to A, so B has (k+1)/2 of them and A has k/2, rounded down.",
	"Begin with all messages and take away one at a time. Each step changes what one general has heard. With all messages both attack, and with none B stays. So there is a step at which only one of them changes its mind.",
	"A level does not count reports. Level 3 means: I know that the other knows that I have heard from it. Your new level is one more than the level in the other's report, unless your level is already higher.",
	"Send a report in every round, whatever has arrived. It says everything: what I want, my level, and the key if I know it. At dawn there are three conditions for an attack.",
	"report calls sim.Broadcast with a Report. learn sets g.theirs, and raises g.key and g.level with max, because B's first report has the key 0. Timer counts g.rounds. Until the last is over, it calls env.SetTimer and g.report; then it outputs Decision{Attack: g.attack()}.",
}

var checkHints = map[string]string{
	"chain":      "If every general needs all of his messages, which message can go missing without its sender noticing? Remember that messengers are numbered from 1.",
	"plans":      "Suppose that the first k messages arrive and the next messenger is caught. How many has each general received, and for which k do their decisions differ?",
	"calm":       "If no messenger is caught, both generals must reach level 5, because the key may be 5. Do you send a report in each of the five rounds, and does B learn the key?",
	"late-start": "A level is not the number of reports received. Do you keep reporting when nothing has arrived, and do you compute your level from the level in the report?",
	"losses":     "The two levels must never differ by more than 1. Also consider B when no report has arrived: what does he know about the key, and may he attack?",
	"wishes":     "A high level only shows that messages got through. Whose intentions must a general know before he attacks?",
}
