package quiz

// The concept questions on chapters 3 to 5 of the tour.

var faultsBank = bank{
	question: "Which of these describes the fault of Lagos most precisely?",
	cases: [4]option{
		{"A crash", situation{
			"Lagos follows the protocol until noon, and from then on does nothing at all.",
			"A computer that stops permanently has crashed. This is the easiest kind of fault to tolerate.",
		}},
		{"An omission", situation{
			"Lagos keeps running, and all that it says is true, but every third vote never leaves it.",
			"A running computer that fails to send or receive some messages has an omission fault.",
		}},
		{"A Byzantine fault", situation{
			"A bug makes Lagos report balances that nobody ever had. Its owner is honest.",
			"Wrong messages are a Byzantine fault, whether malice or a bug causes them.",
		}},
		{"No fault of its own", situation{
			"Lagos sends each vote correctly and promptly. A ship's anchor cuts the cable, and Tokyo hears none of them.",
			"The network has failed, not Lagos. From the silence alone, Tokyo could not tell this from a crash.",
		}},
	},
	practice: situation{
		"Lagos tells Tokyo that it votes for Bob's payment, and tells Berlin that it votes for Carol's. Both payments spend the same coin.",
		"Telling different computers different things is a Byzantine fault. A computer that crashes or omits messages never says anything false.",
	},
	practiceRight: 2,
}

var algorithmsBank = bank{
	question: "Which of these is the fastest way to keep one correct ledger here?",
	cases: [4]option{
		{"Paxos or Raft", situation{
			"Bob owns five computers and trusts them all. Any two of them may crash.",
			"A majority of five survives two crashes. Nobody lies, so the extra votes of PBFT are not needed.",
		}},
		{"PBFT or Tendermint", situation{
			"Seven known shops run one computer each. Up to two of them may send false votes.",
			"Seven is 3f + 1 for two liars. Paxos and Raft believe whatever they are told, and mining is far slower.",
		}},
		{"Nakamoto consensus", situation{
			"Anybody may join under any name, and most of the computing power is honest. The network is fast, and a tiny risk is acceptable.",
			"Votes by name fail when names are free. Proof of work counts computing power instead.",
		}},
		{"No protocol can guarantee it", situation{
			"Four known shops run one computer each. Two of them may lie, they have most of the computing power, and messages may take any time.",
			"Two liars would need seven voters, and mining needs an honest majority of the hash rate.",
		}},
	},
	practice: situation{
		"Ten known companies share a ledger. Two of them might cheat, and a confirmed payment must be final.",
		"Voting with more than two thirds tolerates fewer than a third of liars, and its decisions are final. Paxos and Raft tolerate only crashes.",
	},
	practiceRight: 1,
}

var latencyBank = bank{
	question: "Bob has a till (a cash register) that uses Raft, and one that waits for confirmations of mined blocks. At which does the wait grow by at least 50%?",
	cases: [4]option{
		{"Only at the Raft till", situation{
			"A cable is replaced by a satellite, so each message takes 600 ms instead of 60 ms. Blocks still take ten minutes.",
			"Voting takes a few message delays, and so becomes ten times slower. The wait for blocks hardly changes.",
		}},
		{"Only at the mining till", situation{
			"Half of the world's miners switch off, and a block takes as much work as before.",
			"Half the hash rate needs twice as long for each block. Raft does not depend on miners.",
		}},
		{"At both tills", situation{
			"Each message takes 200 ms instead of 50 ms, and Bob now wants six confirmations instead of three.",
			"Raft's few messages take four times as long, and twice as many blocks take twice as long.",
		}},
		{"At neither till", situation{
			"Bob's computers get disks with twice as much room, and he doubles his prices. His rules stay the same.",
			"Voting waits for messages, and mining for blocks. Neither depends on the amount that is paid.",
		}},
	},
	practice: situation{
		"The computers move from one room to five continents. A message now takes 100 ms instead of 1 ms. Blocks still take ten minutes.",
		"Raft waits for a few messages, so its latency follows the network's. Beside ten minutes for each block, 100 ms is nothing.",
	},
	practiceRight: 0,
}

var timingBank = bank{
	question: "Which of the tour's timing models describes this network best?",
	cases: [4]option{
		{"Synchronous", situation{
			"Each message arrives within two seconds, from the first day on, and all computers know that.",
			"With a known bound on delays, a timeout can prove that a computer has failed.",
		}},
		{"Asynchronous", situation{
			"Each message arrives, but Alice may hold any of them for as long as she likes, and she never gives up.",
			"There is no bound on delays. By the FLP theorem, no deterministic protocol can then promise to decide if one computer may crash.",
		}},
		{"Partially synchronous", situation{
			"A storm causes delays of any length. It will pass, though nobody can say when, and messages then take 100 ms at most.",
			"The bound holds from an unknown moment on. PBFT and Tendermint stay safe before it, and decide after it.",
		}},
		{"None: in all three, messages arrive", situation{
			"The only cable is cut permanently, and nothing that is sent ever arrives.",
			"The three models differ in how long a message may take. In all of them, it eventually arrives.",
		}},
	},
	practice: situation{
		"Alice can delay messages as she likes, but she will give up some day, and nobody knows when. From then on, each takes under a second.",
		"Delays are bounded only after some unknown moment. Timeouts that keep growing are then eventually long enough.",
	},
	practiceRight: 2,
}

var databaseBank = bank{
	question: "What is the simplest design that does the job?",
	cases: [4]option{
		{"One database on one computer", situation{
			"All customers trust Bob. If something breaks, it is acceptable for his shop to close for a day while he repairs it.",
			"With a trusted operator and no need to survive a crash, one computer gives one order of payments.",
		}},
		{"A database replicated with Raft", situation{
			"All customers trust a bank, which has to stay open when one of its computers burns down.",
			"Surviving crashes takes copies and a majority. It does not take a blockchain.",
		}},
		{"A chain with known voters", situation{
			"Twelve named banks settle payments among themselves, and suspect that up to three might falsify entries.",
			"Raft would believe a lying leader. Twelve known voters tolerate three liars.",
		}},
		{"A chain that anybody may mine", situation{
			"Strangers want a currency that has no operator and no list of members.",
			"Without a list of members, Alice could vote under any number of names, so work has to count instead.",
		}},
	},
	practice: situation{
		"Four rival shops know each other and want one ledger. None trusts another to run it, and one may cheat.",
		"A database has an operator whom everybody must trust. Known members who may lie can vote, and need no mining.",
	},
	practiceRight: 2,
}

var thirdBank = bank{
	question: "What is the worst that Alice can do?",
	cases: [4]option{
		{"Delay payments for a short time at most", situation{
			"Alice runs two of the ten computers of a PBFT ledger, and the network is fast.",
			"The eight honest computers are more than two thirds by themselves, and any two quorums share an honest one. If one of hers leads and stalls, they replace it.",
		}},
		{"Stop payments indefinitely, but not split the ledger", situation{
			"Alice can switch off four of the ten computers of a PBFT ledger, but cannot make any of them lie.",
			"Six computers are not more than two thirds, so nothing is confirmed. Two conflicting quorums would need computers that vote twice.",
		}},
		{"Have two conflicting payments declared final by a vote", situation{
			"Alice runs three of the seven computers of a PBFT ledger, and can delay messages.",
			"A quorum is five. Her three votes and two honest ones make a quorum for each of two payments.",
		}},
		{"Replace blocks that were never final", situation{
			"Alice has 60% of the hash rate of a mined chain for a month.",
			"Her chain grows faster, and eventually overtakes the honest one. The limit there is half of the hash rate, not a third of the computers.",
		}},
	},
	practice: situation{
		"Alice runs four of the ten computers of a Tendermint chain, and can delay messages.",
		"With more than a third, she can vote both ways, and give two groups of three honest computers seven votes each.",
	},
	practiceRight: 2,
}

var eventualBank = bank{
	question: "What becomes of the payment to Bob?",
	cases: [4]option{
		{"It stays in its block", situation{
			"During a partition of a mined chain, Alice pays Bob on the side that finds nine blocks, and pays Carol the same coin on the side that finds four. Then the cable is repaired.",
			"Bob's side has the longer chain, so the other side adopts it, and Carol's payment is discarded.",
		}},
		{"It is undone permanently", situation{
			"Bob sees two confirmations. Alice then publishes a secret chain that is longer, and in which she has paid that coin to herself.",
			"The longest chain wins, and the coin is already spent in it. More confirmations would have made this less likely.",
		}},
		{"It is undone, but can be mined again", situation{
			"Carol pays Bob, and spends that coin nowhere else. The payment is only in a block that loses against a longer chain.",
			"The payment loses its confirmations. It is still valid, so a miner can put it into a later block.",
		}},
		{"It is not confirmed until the partition ends", situation{
			"A partition cuts a Tendermint chain into two equal halves. Carol then pays Bob.",
			"Neither half has more than two thirds of the votes, so the chain waits. Not every blockchain is eventually consistent.",
		}},
	},
	practice: situation{
		"During a partition of a mined chain, Alice pays Bob on the side that finds three blocks, and pays Carol the same coin on the side that finds eight. Then the cable is repaired.",
		"All computers adopt the longer chain, in which Carol has the coin. The copies converge, but only by discarding Bob's payment.",
	},
	practiceRight: 1,
}
