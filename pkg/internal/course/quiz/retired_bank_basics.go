package quiz

// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

// The concept questions on the first half of the module. An explanation must not refer
// to an option by its letter, because the options are shuffled.

var retiredDefinition = []retiredConcept{{
	"Which of these is a distributed system?",
	"A search engine whose servers exchange messages to answer each query",
	[3]string{"A laptop that runs several programs at the same time on its eight cores", "A thousand offline calculators that all run the same software", "A single large server that holds the accounts of a million customers"},
	"A distributed system consists of independent computers that cooperate over a network and look like one system to their users. " +
		"Size and parallel work are not enough: the laptop and the large server each fail as a whole, and the calculators never communicate.",
}, {
	"Why is building a blockchain a distributed systems problem?",
	"Independent computers must agree on one ledger although some of them fail",
	[3]string{"The ledger is too large for one disk, so each computer stores a different part", "Signatures take too long to check unless many computers share the work", "Payments must be encrypted so that only the sender and the receiver can read them"},
	"Every full node keeps its own copy of the ledger and checks every payment itself, so the work is repeated rather than shared. " +
		"The hard part is to make these copies agree when messages are delayed and some nodes crash or lie. Bitcoin's ledger is public and is not encrypted.",
}, {
	"A video service runs on thousands of servers, but viewers see a single website. What can happen to it that cannot happen to a program on one computer?",
	"Some parts fail while the others keep running without knowing it",
	[3]string{"A bug in the software makes it give a wrong answer to a request", "It becomes slow because too many people use it at the same time", "It stops completely because the electricity has been cut off"},
	"Bugs, overload and power cuts also affect a single computer. What is new in a distributed system is partial failure: " +
		"one server or link fails, the rest carry on, and nothing tells them what has happened.",
}}

var retiredSilence = []retiredConcept{{
	"A node sends a request to another node and has no reply after five seconds. What does it know for certain?",
	"Only that no reply has arrived so far",
	[3]string{"That the other node has crashed", "That the request was not carried out", "That the network has lost a message"},
	"The other node may have crashed or may be slow. The request or the reply may be lost or still on its way. All of these look the same to the sender, " +
		"and in some of them the request has been carried out. A timeout is a guess, not a proof.",
}, {
	"A computer declares a server dead after one second of silence, and is sometimes wrong. The network has no limit on delays. What happens if the timeout is raised to ten seconds?",
	"It is wrong less often, but notices real crashes later",
	[3]string{"It is never wrong again, but notices real crashes later", "It is wrong less often, and notices real crashes sooner", "It is wrong just as often, because timeouts do not matter"},
	"A longer timeout tolerates more delay, so fewer healthy servers are suspected. A real crash also goes unnoticed for longer. " +
		"No timeout removes all mistakes, because a message can always take a little longer than the computer is willing to wait.",
}, {
	"A wallet sends a payment to a node, and the connection times out before any reply arrives. What should the wallet assume?",
	"The payment may or may not have been accepted",
	[3]string{"The payment failed, so it is safe to create a new one", "The payment was accepted, since no error came back", "The node crashed and has forgotten the payment"},
	"A lost request and a lost reply look the same to the sender. Creating a new payment could therefore pay twice. " +
		"The safe action is to send the same payment again, because nodes recognise its ID and apply it only once.",
}}

var retiredFaults = []retiredConcept{{
	"Which behaviour is a Byzantine failure, and cannot be described as a crash or an omission?",
	"A node votes for one block to some nodes and for another to the rest",
	[3]string{"A node loses power in the middle of a vote and never comes back again", "An overloaded node drops every third message that it receives", "A node sends its vote to half of the others and then stops for good"},
	"A crashed node stops, possibly halfway through sending, and a node with omission failures skips some messages. In both cases, whatever it does send is correct. " +
		"Only a Byzantine node sends wrong or contradictory messages. A public blockchain must expect this, because anybody can join.",
}, {
	"A node follows the rules and keeps running, but a faulty network card sometimes fails to send its messages. What is the most specific name for this?",
	"An omission failure",
	[3]string{"A crash failure", "A Byzantine failure", "A consensus failure"},
	"The node skips some messages, but it has not stopped and never sends anything wrong, so this is an omission failure. " +
		"A crashed node would stay silent from then on. Byzantine failure covers any behaviour at all, so it is the least specific description.",
}, {
	"All messages in a blockchain are digitally signed. What can a Byzantine validator still do?",
	"Sign two conflicting votes and send them to different nodes",
	[3]string{"Create a vote that appears to come from an honest validator", "Change the amount of a signed payment without being noticed", "Spend the coins of any user whose payments it has relayed"},
	"A signature proves who wrote a message and that it has not been changed, so forging and tampering are detected. " +
		"It does not make the author honest. A validator can use its own key to sign contradictory messages, which is called equivocation.",
}}

var retiredCap = []retiredConcept{{
	"The link between a bank's two data centres is cut, and customers keep sending requests to both. According to the CAP theorem, what must the bank accept until the link is repaired?",
	"Either some requests go unanswered, or some answers are out of date or conflicting",
	[3]string{"Nothing, provided that it chose consistency and availability in advance", "Both data centres must refuse all requests until they can talk again", "Some of the data that was stored before the cut will be lost for good"},
	"One side cannot learn of the other side's updates. It can refuse to answer, which keeps consistency (CP), or answer from its own copy, which keeps availability (AP). " +
		"“Two out of three” is misleading, because nobody can choose not to have partitions. A CP system may still serve customers on one side.",
}, {
	"During a partition, a shop's servers on both sides keep accepting changes to shopping carts, and reconcile them afterwards. Which choice has the shop made in terms of CAP?",
	"It keeps availability and gives up consistency",
	[3]string{"It keeps consistency and gives up availability", "It keeps both and gives up partition tolerance", "It keeps all three, since the carts agree in the end"},
	"Every request is answered, so the shop is available. During the partition, a read on one side can miss a write on the other, so it is not consistent in the sense of CAP. " +
		"Agreeing afterwards is the weaker promise of eventual consistency.",
}, {
	"A Tendermint blockchain needs votes from more than two thirds of its validators for each block. A partition splits the validators into two equal halves. What happens?",
	"Both halves stop adding blocks until the partition heals",
	[3]string{"Both halves add blocks, and the longer branch wins later", "The half with the current proposer goes on adding blocks", "Both halves add blocks, and the branches are merged later"},
	"Neither half can collect more than two thirds of the votes, so the chain halts instead of forking. It gives up availability to keep consistency. " +
		"Bitcoin makes the opposite choice, which shows that not every blockchain is eventually consistent.",
}}

var retiredGenerals = []retiredConcept{{
	"Two generals must attack together or not at all. They communicate by messengers, any of whom may be captured. How many acknowledgements make both of them certain that the other will attack?",
	"No number is enough",
	[3]string{"One, for the original order", "Two, one in each direction", "Three, to form a majority"},
	"Whoever sends the last message cannot know whether it arrived, and so must act in the same way in either case. That message is then unnecessary, " +
		"and the same argument applies to the one before it. More messengers make disagreement less likely, but never impossible.",
}, {
	"In the Two Generals problem, what makes guaranteed agreement impossible?",
	"Any message between the generals may be lost",
	[3]string{"One of the two generals may be a traitor", "The enemy may forge a general's signature", "The generals' clocks may show different times"},
	"Both generals are loyal, and the result holds even with perfect clocks and genuine messages. Message loss alone is enough, because the sender of the last message never knows whether it arrived. " +
		"Traitors belong to a different problem, that of the Byzantine Generals.",
}, {
	"In the Two Generals problem, the first general sends 100 messengers with the same order instead of one, and then attacks. Each is captured independently with a probability of 50%. What does this achieve?",
	"Disagreement becomes very unlikely, but remains possible",
	[3]string{"Agreement is guaranteed, since about 50 of them get through", "Nothing, since the risk of disagreement remains at 50%", "Agreement is guaranteed if the other general also sends 100"},
	"The plan fails only if all 100 messengers are captured, which is extremely unlikely but not impossible. The theorem rules out certainty, not high probability. " +
		"Real systems work in the same way: they retry until the remaining risk is acceptable.",
}}
