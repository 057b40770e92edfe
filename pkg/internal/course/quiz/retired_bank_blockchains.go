package quiz

// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

// The concept questions on the second half of the module.

var retiredAlgorithms = []retiredConcept{{
	"Twenty known companies want to share a ledger. Some of them might cheat, and a payment must be final as soon as it is in a block. Which consensus algorithm fits?",
	"Tendermint",
	[3]string{"Raft", "Paxos", "Nakamoto consensus"},
	"Raft and Paxos tolerate crashes, but a single lying server can break them. Nakamoto consensus tolerates cheaters, but its newest blocks can be replaced. " +
		"Tendermint, like PBFT, tolerates Byzantine validators if they are fewer than a third, and its blocks are final as soon as they are added.",
}, {
	"A company replicates a database on five of its own servers. They may crash but are trusted not to lie, and the company wants low latency with few messages. Which consensus algorithm fits best?",
	"Raft",
	[3]string{"PBFT", "Tendermint", "Nakamoto consensus"},
	"Raft, like Paxos, decides after one round trip from the leader to a majority, and five servers tolerate two crashes. " +
		"The other three also tolerate Byzantine nodes, and pay for this with more rounds of votes or with mining.",
}, {
	"Anybody may join Bitcoin without registering. Why does it use proof of work instead of giving each node one vote, as PBFT does?",
	"One attacker could create any number of nodes and outvote everybody",
	[3]string{"Proof of work confirms a payment faster than a round of voting can", "Voting algorithms tolerate only crashes, and never nodes that lie", "Proof of work guarantees that the chain will never have a fork"},
	"Votes work only if the voters are known. In an open network, identities are free, so Nakamoto consensus weights influence by computing power, which is not. " +
		"PBFT does tolerate lying nodes, and it is much faster than mining. Proof of work still produces temporary forks.",
}}

var retiredReplication = []retiredConcept{{
	"In state machine replication, every replica starts in the same state and executes commands. What else is needed to keep the replicas identical?",
	"Deterministic commands, applied in the same order everywhere",
	[3]string{"Synchronised clocks, so that commands run at the same instant", "Identical hardware, so that commands run at the same speed", "One permanent leader, which is never allowed to be replaced"},
	"The same deterministic commands in the same order always lead to the same state, no matter when or how fast a replica executes them. " +
		"A blockchain is state machine replication without a fixed leader: the payments are the commands, and the chain gives their order.",
}, {
	"A primary confirms each write to the client immediately, and copies it to its backup a moment later. The primary crashes, and the backup takes over. What can go wrong?",
	"A write that was already confirmed can be missing",
	[3]string{"Nothing, since the backup has a copy of every write", "Only writes that were never confirmed can be missing", "All writes since the backup was started are missing"},
	"If the primary crashes after confirming a write but before copying it, the backup never learns of that write. Older writes are safe. " +
		"Waiting for the backup before confirming closes this gap, at the cost of a slower reply.",
}, {
	"Every node of a blockchain executes the same programs, called smart contracts, in the same order. Which instruction must a contract not be allowed to use?",
	"Read the current time from the clock of the node that executes it",
	[3]string{"Read the timestamp that is written in the block that contains it", "Read a balance that an earlier payment in the block has changed", "Reject the payment if the sender's balance is too low to pay"},
	"State machine replication needs deterministic commands. Each node's clock shows a different time, so the nodes would compute different results. " +
		"The block's timestamp and the balances are the same on every node, so anything that depends only on them is safe.",
}}

var retiredTiming = []retiredConcept{{
	"The FLP theorem is about asynchronous systems, in which messages arrive eventually but may take arbitrarily long. What does it say?",
	"If one node may crash, no deterministic consensus algorithm always finishes",
	[3]string{"If one node may crash, every consensus algorithm sometimes decides two values", "Consensus is impossible as soon as a third of the nodes are malicious", "No run of any consensus algorithm can ever finish in such a system"},
	"A slow node cannot be told from a crashed one, so an unlucky sequence of delays can postpone the decision forever. Most runs do finish, and an algorithm can always stay safe. " +
		"Practical algorithms avoid the problem by using randomness, or by assuming that the network eventually becomes timely.",
}, {
	"A network may delay messages arbitrarily for a while, but after some unknown moment it delivers every message within a fixed time. What is this timing model called?",
	"Partially synchronous",
	[3]string{"Fully synchronous", "Fully asynchronous", "Eventually consistent"},
	"A synchronous network always keeps a known bound on delays, and an asynchronous one has no bound. Partial synchrony lies between them. " +
		"PBFT and Tendermint stay safe during the bad period and make progress after it. Eventual consistency is a promise about data, not a timing model.",
}, {
	"Messages suddenly take much longer than expected, and fewer than a third of the validators are malicious. What happens to an algorithm for partial synchrony, such as PBFT or Tendermint?",
	"It may stop confirming blocks, but never confirms conflicting ones",
	[3]string{"It keeps confirming blocks, but some of them may conflict", "It keeps confirming blocks at its usual speed, without conflicts", "It stops for good, and has to be restarted from the first block"},
	"These algorithms rely on timing only to make progress. Their safety comes from overlapping quorums of votes, so they wait and resume when the network recovers. " +
		"Nakamoto consensus is different: its safety depends on blocks spreading much faster than they are found.",
}}

var retiredDatabase = []retiredConcept{{
	"A bank's database is replicated, survives crashes and is much faster than Bitcoin. What does a public blockchain offer that this database does not?",
	"Users do not have to trust any single operator",
	[3]string{"Its data survives when one of the machines fails", "It stays consistent and available in a partition", "It applies all payments in a definite order"},
	"A replicated database already orders payments and survives failures, and no system escapes the CAP theorem. But whoever operates the database can change or refuse any entry. " +
		"A blockchain lets parties who do not trust each other keep one ledger, and pays for this with speed.",
}, {
	"Five rival banks each run one server of a shared database that uses Raft. Why does this not protect them from each other?",
	"Raft assumes that every server follows the rules",
	[3]string{"Raft stops working as soon as any one server is offline", "Raft keeps the only complete copy of the data on the leader", "Raft works only if all servers are in the same building"},
	"Raft tolerates a minority of crashed servers, keeps the data on all of them, and works over long distances. However, servers believe what they are told. " +
		"A dishonest leader could send different entries to different banks. Preventing that takes an algorithm that tolerates Byzantine failures.",
}, {
	"In which situation is a traditional replicated database a better choice than a blockchain?",
	"All users trust one operator, and they need fast responses",
	[3]string{"Strangers must share a ledger that none of them controls", "No single party may be able to block another's payments", "Some of the servers' owners may try to rewrite old records"},
	"A blockchain removes the need for a trusted operator, and is slower and more expensive as a result. If everybody trusts the operator anyway, that cost buys nothing. " +
		"The other three situations are those for which blockchains were designed.",
}}

var retiredThird = []retiredConcept{{
	"In a Tendermint blockchain, validators with 40% of the votes collude, and they can also delay messages between the honest validators. What can they do?",
	"Halt the chain, or make honest nodes confirm conflicting blocks",
	[3]string{"Nothing, because the honest validators are still the majority", "Halt the chain, but never cause a conflict between honest nodes", "Forge other people's signatures, and spend those people's coins"},
	"A block needs more than two thirds of the votes, so 40% can halt the chain by staying silent. They can also vote for two blocks and show each to half of the honest validators, " +
		"which gives both blocks 70%. They still cannot forge signatures.",
}, {
	"An attacker runs 40% of the nodes in the Bitcoin network, but has only 1% of the hash rate. Can it rewrite old blocks, given that it has more than a third of the nodes?",
	"No, because the chain is chosen by work and not by counting nodes",
	[3]string{"Yes, because Bitcoin needs 3f + 1 nodes to tolerate f attackers", "Yes, because its nodes can outvote the miners on which chain is valid", "No, but it could as soon as it ran more than half of all the nodes"},
	"The bound of 3f + 1 applies to algorithms in which known participants vote. Bitcoin follows the valid chain with the most work, so the number of nodes does not matter. " +
		"Reliably overtaking the honest chain takes more than half of the hash rate.",
}, {
	"A miner controls 60% of Bitcoin's hash rate for a long time. What can it do?",
	"Undo its own recent payments by building a longer branch",
	[3]string{"Transfer coins out of any wallet without the owner's key", "Make honest nodes accept blocks that break the rules", "Nothing, until it controls more than two thirds of the rate"},
	"With most of the hash rate, its private branch eventually overtakes the honest one, so it can reverse payments and block new ones. " +
		"Honest nodes still check every block, and reject forged signatures and other violations however much work a chain has.",
}}

var retiredEventual = []retiredConcept{{
	"Bitcoin's nodes can disagree about the newest blocks. Why can it still be used for money?",
	"Recipients wait until a reversal has become unlikely enough",
	[3]string{"Conflicting payments are both kept when the branches merge", "A payment can never be reversed once it is in any block", "The nodes use timestamps to decide which payment came first"},
	"Disagreement is normally limited to the last few blocks. As long as most of the hash rate is honest and the network is connected, each further block makes a reversal less likely. " +
		"The recipient chooses how long to wait. Branches are never merged, and clocks do not decide between them.",
}, {
	"What does an eventually consistent system promise?",
	"If updates stop and messages get through, all replicas come to agree",
	[3]string{"Every read returns the value of the most recent completed write", "All replicas agree within a fixed number of seconds after each write", "A value that a client has once read will never be replaced by another"},
	"Eventual consistency promises that the replicas converge, but gives no deadline, and reads may be out of date until then. " +
		"Always returning the latest write is the stronger promise of linearizability, which cannot be kept on both sides of a partition.",
}, {
	"A café accepts a Bitcoin payment after one confirmation, but a car dealer waits for six. Why does the dealer wait longer?",
	"A reversal would cost more, and each block makes it less likely",
	[3]string{"A large payment is split up and needs several blocks to be stored", "Bitcoin's rules make a payment impossible to reverse after six blocks", "It takes six blocks before the payment has reached all of the nodes"},
	"Finality in Bitcoin is a matter of probability, so each recipient weighs the waiting time against the possible loss. Six confirmations are a convention, not a rule of Bitcoin. " +
		"A large payment needs no more room in a block than a small one, and a block normally reaches the nodes within seconds.",
}}
