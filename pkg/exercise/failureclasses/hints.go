package failureclasses

var hints = []string{
	"These are three small programs. Classify looks back at a log and asks what each process can be blamed for. The Relay passes on what it hears for the first time. Bracha waits for two rounds of votes before it delivers. Write them in this order. Each earns its own points.",
	"Classify, for one process: has it sent two different values in one round, or a smaller value than in an earlier round? Then it is Byzantine. Otherwise, look for the first round in which something is missing. If it sent nothing in any later round, it has crashed, even if it sent some of that round's messages. If it did send something later, it omits.",
	"The Relay: remember which broadcasts, by origin and number, you have delivered. When a new Data arrives, send it to all peers and deliver it. Treat your own broadcasts the same way.",
	"Bracha: for each broadcast, remember whether you have echoed, are ready, and have delivered. For echoes and for readies, remember which processes have sent one, and for which value. Also count your own.",
	"Bracha's rules, for n = 3f + 1: echo the first Data that the origin itself sends. Become ready after 2f + 1 echoes of a value, or after f + 1 readies. Deliver after 2f + 1 readies. Do each of these only once per broadcast.",
}

var checkHints = map[string]string{
	"crashed":   "How many messages does a correct process send in one round? Remember that a crash can come in the middle of a round, or before the first message.",
	"omitting":  "Find the first round in which one of the process's messages is missing. What could it do in a later round that a crashed process cannot?",
	"byzantine": "Compare pairs of messages from the same process, bearing in mind that the log is not sorted. Which pairs could a correct process never have sent?",
	"calm":      "Every process, including the origin, must deliver each broadcast exactly once. What tells two broadcasts apart if they have the same value?",
	"crash":     "The origin may crash after reaching only one process. What must that process do so that the others also deliver?",
	"omission":  "A faulty origin reaches only some processes, and you cannot know which. To whom should a process forward a broadcast that is new to it?",
	"silent":    "If f processes say nothing, exactly 2f + 1 are left. Does your process count its own echo, and does it wait for more than can ever arrive?",
	"two-faced": "The origin may send different values under the same number. How many of them may a correct process echo, and do you count the echoes separately for each value?",
	"repeats":   "Are you counting messages or processes? Think about what a second vote from the same sender does to your count.",
	"forged":    "Anyone can write any Origin into a Data. Which argument of onData tells you who really sent it?",
	"totality":  "Suppose that you are the only correct process to see enough echoes. What must the others hear before it is safe for you to deliver, and what makes them join in?",
}
