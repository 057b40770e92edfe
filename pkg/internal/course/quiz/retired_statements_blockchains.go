package quiz

// These questions are retired, and kept only to grade the quizzes of 7caf8003. Do not change them; see retired.go.

var replicationStatements = []statements{{
	"A primary confirms each payment immediately, and copies it to its backup a moment later. Then the backup stops hearing from it and takes over.",
	claim{"A confirmed payment may be missing.", "The backup must have each confirmed payment."},
	claim{"There may now be two primaries.", "There can now be just one primary."},
	"The last payments may not have been copied yet. The old primary may also be merely slow, which gives two primaries: split brain.",
}, {
	"A system uses state machine replication.",
	claim{"The replicas are sent commands, and compute the balances.", "The replicas are sent balances, which one node has computed."},
	claim{"A replica that runs at half the speed reaches the same states.", "A replica that runs at half the speed reaches different states."},
	"Each replica works out the result from the same log. A deterministic program gives the same states however fast it runs.",
}, {
	"A blockchain is viewed as state machine replication.",
	claim{"The chain is the log, and the balances are the state.", "The chain is the state, and the balances are the log."},
	claim{"A fee that depends on each node's own clock would break it.", "A fee that depends on the sender's balance would break it."},
	"The chain is the log of commands, and the balances are the state. All nodes have the same balances, but their clocks differ, so reading a clock is not deterministic.",
}, {
	"Two strangers keep a ledger with primary-backup replication.",
	claim{"The backup would copy a false entry from the primary.", "The backup would reject a false entry from the primary."},
	claim{"Split brain can arise when the primary is slow.", "Split brain can arise when the backup has crashed."},
	"The backup copies whatever it is told. It cannot tell a slow primary from a crashed one, so it may take over while the primary is still running.",
}}

var orderStatements = []statements{{
	"Four honest nodes receive payments through atomic broadcast. Ada accepts payment X and then payment Y.",
	claim{"Bo may accept X a minute later than Ada.", "Bo has to accept X at the same moment as Ada."},
	claim{"Y may have been sent before X.", "X must have been sent before Y."},
	"Atomic broadcast promises the same messages in the same order. It does not promise the same moment, or the order in which different people sent them.",
}, {
	"A network delivers every payment to every node, but in any order. Each node rejects a payment that would overdraw an account.",
	claim{"This falls short of atomic broadcast.", "This amounts to atomic broadcast."},
	claim{"The nodes can end up with different balances.", "The nodes can count on having the same balances."},
	"Atomic broadcast also needs a common order. Without one, the nodes may reject different payments, so their balances diverge.",
}, {
	"An engineer wants to build atomic broadcast.",
	claim{"The task is as hard as consensus.", "The task is easier than consensus."},
	claim{"Retrying until each node has each message solves a part of it.", "Retrying until each node has each message solves the whole of it."},
	"Retries deliver every message, but in no common order. Agreeing on the first message, then on the second and so on, is consensus.",
}, {
	"Ada and Bo are honest nodes that use atomic broadcast. A sender crashes while sending a payment, and Ada accepts that payment.",
	claim{"Bo will also accept the payment.", "Bo may miss the payment for good."},
	claim{"If they run programs with different rules, their ledgers can still differ.", "If they run programs with different rules, the broadcast can keep their ledgers equal."},
	"If one honest node accepts a message, all do. The broadcast provides only the order, and the replicas must also apply the same rules.",
}}

var timingStatements = []statements{{
	"The FLP theorem is a result about consensus.",
	claim{"It applies even if no node lies.", "It applies once some node lies."},
	claim{"It says that a decision can be postponed forever.", "It says that a wrong decision is eventually made."},
	"In an asynchronous system, one possible crash is enough. An algorithm can stay safe, but some sequence of delays keeps it from deciding.",
}, {
	"A network is partially synchronous.",
	claim{"The nodes do not know when its delays will become bounded.", "The nodes know when its delays will become bounded."},
	claim{"Before that moment, Tendermint may lose liveness.", "Before that moment, Tendermint may lose safety."},
	"The global stabilisation time is unknown to the nodes. Until then Tendermint may pause, but it stays safe whatever the delays.",
}, {
	"Somebody proposes that Bitcoin should find a block every second, on the same network.",
	claim{"Payments with six confirmations would be reversed more often.", "Payments with six confirmations would be as safe as before."},
	claim{"Bitcoin's guarantees assume synchrony.", "Bitcoin's guarantees assume partial synchrony."},
	"Bitcoin needs synchrony: blocks must spread much faster than they are found. The long interval is its safety margin.",
}, {
	"A network is asynchronous.",
	claim{"Each message arrives eventually.", "A message may be lost for good."},
	claim{"Raft keeps its safety on this network.", "Raft keeps its liveness on this network."},
	"In the asynchronous model, messages arrive, but with no bound on the delay. Raft stays safe, and by the FLP theorem it cannot also guarantee liveness.",
}}

var databaseStatements = []statements{{
	"A bank compares its replicated database with a public blockchain.",
	claim{"The database can also survive the crash of a node.", "Surviving the crash of a node takes a blockchain."},
	claim{"The blockchain faces the same choice in a partition.", "The blockchain avoids the database's choice in a partition."},
	"Replicated databases survive crashes, and no system escapes the CAP theorem. A blockchain adds that nobody has to trust an operator.",
}, {
	"Five rival banks each run one node of a database that uses Raft.",
	claim{"One dishonest bank can corrupt the ledger.", "The ledger can withstand two dishonest banks."},
	claim{"The followers take the leader's entries on trust.", "The followers compare the leader's entries with each other."},
	"Raft's followers believe whatever the leader says, so it withstands not even one attacker.",
}, {
	"A company owns all of its nodes, and its customers trust it. It considers moving its database to a blockchain.",
	claim{"The move would make payments slower.", "The move would make payments faster."},
	claim{"Its present database can already put payments in one order.", "It needs the blockchain to put payments in one order."},
	"A database with an algorithm like Raft already orders payments, and is faster and cheaper. A blockchain helps when the operator is not trusted.",
}, {
	"An operator adds ten more replicas to its own Raft database.",
	claim{"The operator can rewrite the ledger as before.", "The new replicas can stop the operator from rewriting the ledger."},
	claim{"The database now tolerates more crashed nodes.", "The database now tolerates more lying nodes."},
	"More replicas tolerate more crashes. They do not protect against a lying node, or against an operator who controls them all.",
}}

var thirdStatements = []statements{{
	"Attackers have 40% of the votes in a Tendermint blockchain, and can delay messages.",
	claim{"They can make honest nodes confirm conflicting blocks.", "They can halt the chain, but not make it fork."},
	claim{"An honest user's coins stay out of their reach.", "They can spend an honest user's coins."},
	"By voting both ways, they can give two groups of honest validators a quorum each. They still cannot forge a signature.",
}, {
	"An attacker runs 70% of Bitcoin's nodes, and has 5% of the hash rate.",
	claim{"Its chance of replacing six blocks is small.", "Its chance of replacing six blocks is large."},
	claim{"Doubling its number of nodes would leave that chance as it is.", "Doubling its number of nodes would raise that chance."},
	"Anybody can invent identities, so Bitcoin counts work instead of nodes. With 5% of the hash rate, a secret branch rarely catches up.",
}, {
	"A miner has 60% of Bitcoin's hash rate for a month.",
	claim{"It can reverse its own payments that have six confirmations.", "Sellers can rely on its payments after six confirmations."},
	claim{"It can keep Bob's payments out of the chain.", "It can put payments from Bob's account into the chain."},
	"Its branch eventually overtakes any other, so it can reverse its own payments and block those of others. Honest nodes reject a payment that Bob has not signed.",
}, {
	"Attackers control 40% of the hash rate of one blockchain, and 40% of the validators of another, which uses PBFT. The network is fast.",
	claim{"On the first chain, more confirmations reduce a seller's risk.", "On the first chain, more confirmations leave a seller's risk unchanged."},
	claim{"On the second chain, they can stop progress by staying silent.", "On the second chain, the honest 60% can carry on without them."},
	"Nakamoto consensus withstands less than half of the hash rate, given enough confirmations. PBFT withstands fewer than a third, so 60% is not a quorum.",
}}

var eventualStatements = []statements{{
	"A partition divides both a Bitcoin network and a Tendermint network into equal halves.",
	claim{"Both halves of Tendermint stop adding blocks.", "One half of Tendermint keeps adding blocks."},
	claim{"Of the two, Bitcoin is the eventually consistent one.", "Of the two, Tendermint is the eventually consistent one."},
	"Neither half of Tendermint has a quorum, so it stops rather than fork. Bitcoin's copies diverge and later converge.",
}, {
	"A system is eventually consistent.",
	claim{"It leaves open how long its replicas may disagree.", "It sets a time limit on how long its replicas may disagree."},
	claim{"A change that a user has seen may be discarded later.", "A user who has seen a change can rely on its being kept."},
	"The replicas converge once messages get through, with no deadline. To converge, a ledger may have to discard one of two conflicting changes.",
}, {
	"A café waits for one confirmation in Bitcoin, and a car dealer for six.",
	claim{"The dealer's payment could still be reversed.", "The dealer can rule out a reversal."},
	claim{"The number six is the dealer's own choice.", "The number six is set by Bitcoin's rules."},
	"A Bitcoin payment is never final. Each seller weighs the remaining risk against the cost of waiting.",
}, {
	"An honest customer's Bitcoin payment is in a block that is discarded in a reorganisation.",
	claim{"The payment becomes unconfirmed again.", "The payment keeps the confirmations that it had."},
	claim{"The same payment can be included in a later block.", "The customer has to sign a new payment for a later block."},
	"Payments in discarded blocks become unconfirmed. They are still valid unless their coins were spent on the winning chain, so miners usually include them again.",
}}
