package quiz

// These questions are retired, and kept only to grade the quizzes of 7caf8003. Do not change them; see retired.go.

var definitionStatements = []statements{{
	"A new blockchain runs on 50 nodes.",
	claim{"Each node stores the whole ledger.", "Each node stores a part of the ledger."},
	claim{"The nodes have equal authority over the ledger.", "One node has the last word on the ledger."},
	"Every node keeps its own copy of the whole ledger, and no node is in charge. That is why the nodes have to agree.",
}, {
	"Alice signs two payments of the same coin, and sends them to different nodes.",
	claim{"Both signatures pass the nodes' checks.", "The later signature fails the nodes' checks."},
	claim{"The nodes have to agree on an order to settle this.", "The nodes have to check Alice's identity to settle this."},
	"Alice really did sign both payments, so both signatures are valid. The nodes must agree on which payment came first.",
}, {
	"Two honest nodes each receive the same two payments of one coin, and accept the one that arrives first.",
	claim{"They may end up with different ledgers.", "They can count on having matching ledgers."},
	claim{"A node learns what the other has accepted from its messages.", "A node learns what the other has accepted from the payment's signature."},
	"The payments can arrive in different orders, so honest nodes can disagree. A node knows about another only what messages tell it.",
}, {
	"A search engine and a blockchain both run on thousands of computers.",
	claim{"The search engine counts as a distributed system.", "The search engine has one owner, so it is not a distributed system."},
	claim{"The blockchain uses many computers to avoid having an owner.", "The blockchain uses many computers to process payments faster."},
	"Independent computers that look like one system are a distributed system, whoever owns them. A blockchain is distributed so that no owner can freeze an account or rewrite the ledger.",
}}

var silenceStatements = []statements{{
	"A wallet calls a node over the internet, and its timeout expires without a reply.",
	claim{"The node may be working correctly.", "The node or its connection must be broken."},
	claim{"The node may have carried out the request.", "The request cannot have had an effect on the node."},
	"A slow node looks exactly like a dead one. The request may have been carried out, with the reply still in flight.",
}, {
	"A wallet on the internet raises its timeout from one second to ten.",
	claim{"It can still give up on a healthy node.", "It can now be sure that a silent node has failed."},
	claim{"It takes longer to react to a real crash.", "It reacts to a real crash as quickly as before."},
	"A longer timeout makes fewer mistakes, but a reply can be later than any timeout. The price is that a real crash goes unnoticed for longer.",
}, {
	"A wallet calls three nodes. One has crashed, one is cut off by a partition, and one is very slow. None has replied yet.",
	claim{"So far, the slow node and the crashed node look alike to it.", "So far, it can tell the slow node from the crashed node."},
	claim{"Calling again would leave it unsure which node is cut off.", "Calling again would show it which node is cut off."},
	"The wallet sees the same silence from all three. A second call to a crashed node and to one that is cut off also gives the same silence.",
}, {
	"Ada has heard nothing from Bo for a minute, and concludes that Bo has crashed.",
	claim{"Bo may be concluding the same about Ada.", "If Bo is running, he can tell that Ada is also running."},
	claim{"A third node may be exchanging messages with Bo.", "Ada can conclude that Bo is also silent towards a third node."},
	"Failures can be partial. If the link between Ada and Bo is cut, each sees a silent partner, while other nodes may still reach both.",
}}

var lossStatements = []statements{{
	"Alice sends a message, and retries until an acknowledgement arrives. It arrives after her third attempt.",
	claim{"Bob may have received the message three times.", "Bob must have received the message exactly once."},
	claim{"Her first attempt may have reached Bob.", "Her first attempt must have been lost on its way to Bob."},
	"Acknowledgements can also be lost or late, so any of the attempts may have arrived. Retries turn losses into duplicates.",
}, {
	"Alice sends one message and then another over an unreliable network. She does not retry.",
	claim{"Bob may receive three messages.", "Bob can receive at most two messages."},
	claim{"If Bob has the second message, the first may still come.", "If Bob has the second message without the first, he can tell that the first is lost."},
	"The network can duplicate a message by itself, and can delay one so that a later one overtakes it.",
}, {
	"Bob acknowledges each message that he receives, and Alice retries until she has an acknowledgement.",
	claim{"An acknowledgement proves to Alice that a copy has arrived.", "An acknowledgement proves to Alice that her latest copy has arrived."},
	claim{"Bob should acknowledge a duplicate again.", "Bob should leave a duplicate unanswered."},
	"An acknowledgement may belong to an earlier copy. A duplicate suggests that the acknowledgement was lost, so Alice keeps retrying unless Bob sends another.",
}, {
	"A network delivers all of Alice's messages to Bob, but loses half of his acknowledgements. Alice retries.",
	claim{"Alice sends more messages than on a perfect network.", "Alice sends as many messages as on a perfect network."},
	claim{"To Alice, this looks like a network that loses her messages.", "Alice can work out that her own messages are getting through each time."},
	"Alice sees only that an acknowledgement is missing. She cannot tell which direction lost a message, so she retries and Bob gets duplicates.",
}}

var faultsStatements = []statements{{
	"Ada keeps running, but fails to send some of her votes. Bo sends different votes to different nodes.",
	claim{"Ada's fault is an omission failure.", "Ada's fault is a crash failure."},
	claim{"Bo's behaviour is called equivocation.", "Bo's behaviour is called split brain."},
	"A node that runs but drops messages has an omission failure. Telling different nodes different things is equivocation, a Byzantine failure.",
}, {
	"One system is designed for crash failures, and another for Byzantine failures.",
	claim{"The second also copes with a node that drops messages.", "The first also copes with a node that sends wrong messages."},
	claim{"The second allows for faulty nodes that work together.", "The second assumes that faulty nodes act independently."},
	"A Byzantine node may do anything, including dropping messages and colluding. A design for crashes assumes that whatever a node sends is correct.",
}, {
	"Bo tells Ada that Cy announced one payment to him. Cy announced a different payment to Ada.",
	claim{"Without signatures, Ada cannot tell who is lying.", "Without signatures, Ada can conclude that Cy is lying."},
	claim{"If Cy has signed both announcements, Ada can rule out that Bo made one up.", "If Cy has signed both announcements, Ada still has to take Bo's word."},
	"Without signatures, a lying Cy and a lying Bo look the same to Ada. Two conflicting announcements with Cy's signature can only have come from Cy.",
}, {
	"A thief steals a node's key and signs false messages in its name. A second node loses power for good.",
	claim{"To the others, the first node has a Byzantine failure.", "To the others, the first node has an omission failure."},
	claim{"An omission failure is harder to handle than the second node's failure.", "An omission failure is easier to handle than the second node's failure."},
	"False messages are a Byzantine failure, whoever causes them. The second node has crashed, which is the easiest of the three kinds to handle.",
}}

var capStatements = []statements{{
	"A bank has two nodes and a CP design.",
	claim{"While the network works, it is consistent and available.", "While the network works, it gives up availability."},
	claim{"During a partition, some customers are refused.", "During a partition, some customers see old balances."},
	"The choice arises only during a partition. A CP system then refuses to answer rather than be wrong.",
}, {
	"During a partition, a shop's nodes on both sides keep taking orders for the last item in stock.",
	claim{"The shop has an AP design.", "The shop has a CP design."},
	claim{"Comparing the orders afterwards does not make it consistent in the sense of CAP.", "Comparing the orders afterwards makes it consistent in the sense of CAP."},
	"The shop keeps answering at the risk of being wrong, which is AP. Consistency means behaving like a single copy in every answer, including those given during the partition.",
}, {
	"A ledger has three nodes and a CP design. A partition cuts one node off.",
	claim{"The other two can carry on accepting payments.", "The other two have to stop accepting payments."},
	claim{"The isolated node has to refuse to state a current balance.", "The isolated node can still state a current balance."},
	"A CP system need not stop completely, because two of three nodes can carry on. The isolated node may have missed payments, so it has to refuse.",
}, {
	"An architect plans a ledger for two data centres, and says: “We pick consistency and availability.”",
	claim{"The plan holds for as long as the two centres are connected.", "The plan fails even while the two centres are connected."},
	claim{"Availability requires both centres to answer while their link is cut.", "Availability requires just one centre to answer while their link is cut."},
	"Both properties are possible while the network works, but nobody can opt out of partitions. Availability means that every working node answers.",
}}

var generalsStatements = []statements{{
	"Two generals need to attack together at dawn, and their messengers may be captured.",
	claim{"The problem arises even if both generals are loyal.", "The problem arises because one general may be a traitor."},
	claim{"A plan with three acknowledgements can leave one attacking alone.", "A plan with three acknowledgements keeps either from attacking alone."},
	"Message loss alone causes the problem. However long the plan is, the sender of the last message does not know whether it arrived.",
}, {
	"Two generals plan to exchange four messages in turn. Each attacks after receiving all that the plan promises. The fourth message is lost.",
	claim{"The general who sent the fourth message attacks.", "The general who sent the fourth message stays in camp."},
	claim{"With a fifth message in the plan, one loss could still divide them.", "With a fifth message in the plan, they could withstand the loss of one message."},
	"The sender of the last message has received everything, and attacks alone. A longer plan just has another last message.",
}, {
	"A shop and a bank have to agree on whether a payment was made. Any message between them may be lost.",
	claim{"Perfect clocks would leave agreement by a deadline impossible to guarantee.", "Perfect clocks would make agreement by a deadline possible to guarantee."},
	claim{"Real systems cope by giving up the deadline.", "Real systems cope by signing their messages."},
	"This is the Two Generals problem. Neither clocks nor signatures reveal whether the last message arrived, so real systems keep retrying while the payment is pending.",
}, {
	"Two generals try two plans. In the first, neither ever decides. In the second, each decides immediately without asking the other.",
	claim{"The first plan has safety.", "The first plan lacks safety."},
	claim{"The second plan has liveness.", "The second plan lacks liveness."},
	"Safety means never deciding differently, which holds if nobody decides. Liveness means deciding eventually, whatever the decision. Consensus needs both.",
}}

var algorithmsStatements = []statements{{
	"Twenty known companies want to share a ledger, and a few of them might cheat.",
	claim{"PBFT is designed for this situation.", "Paxos is designed for this situation."},
	claim{"Tendermint would confirm payments about as fast as PBFT.", "Tendermint would confirm payments much faster than PBFT."},
	"Paxos tolerates only crashes, while PBFT and Tendermint tolerate Byzantine nodes. Those two both need up to three message delays.",
}, {
	"A company compares Paxos, Raft, PBFT and Nakamoto consensus on one network.",
	claim{"PBFT's latency is closer to Raft's than to Nakamoto's.", "PBFT's latency is closer to Nakamoto's than to Raft's."},
	claim{"Paxos tolerates the same kind of failure as Raft.", "Paxos tolerates the same kind of failure as PBFT."},
	"Raft needs about two message delays and PBFT up to three, while Nakamoto consensus takes about an hour. Paxos and Raft tolerate crashes.",
}, {
	"The leader of a Raft cluster crashes.",
	claim{"A follower notices through a timeout.", "A follower notices through a message from the leader."},
	claim{"The next leader is chosen by an election.", "The next leader is the next node in a fixed rotation."},
	"A follower that stops hearing from the leader becomes a candidate, and starts a new term with an election. Taking turns is Tendermint's method.",
}, {
	"A designer chooses between Tendermint and Nakamoto consensus.",
	claim{"Tendermint needs to know who takes part.", "Nakamoto consensus needs to know who takes part."},
	claim{"Nakamoto consensus survives more crashes.", "Tendermint survives more crashes."},
	"Voting needs known members and a quorum of them. Mining needs neither, and continues as long as one miner is left.",
}}
