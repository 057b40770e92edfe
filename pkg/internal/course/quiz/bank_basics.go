package quiz

// The concept questions on chapters 1 and 2 of the tour.

var definitionBank = bank{
	question: "Which difficulty of a distributed system does this show?",
	cases: [4]option{
		{"Some computers fail while others keep running", situation{
			"Berlin loses power, and Tokyo goes on sending it payments all night.",
			"This is a partial failure. One computer has stopped, and nothing tells the others.",
		}},
		{"Messages take different times to arrive", situation{
			"Tokyo sends “price 5” and then “price 6”. Berlin reads them in the opposite order, and charges 5.",
			"The network has delayed one message more than the other, so they were reordered.",
		}},
		{"Its clocks disagree", situation{
			"Berlin receives a payment from Tokyo, and notes it as received two seconds before it was stamped as sent.",
			"No message arrives before it is sent. The two times come from clocks that have drifted apart.",
		}},
		{"A computer can lie", situation{
			"Lagos tells Tokyo that Alice has paid Bob, and deliberately tells Berlin that she has paid Dave.",
			"A computer that tells different stories on purpose has a Byzantine fault.",
		}},
	},
	practice: situation{
		"Alice pays the same coin to Bob and to Dave. Tokyo hears of Bob's payment first and Seoul of Dave's, and each honestly believes the first.",
		"Both computers are honest and follow the same rule. The payments merely reached them in different orders, so their ledgers differ.",
	},
	practiceRight: 1,
}

var silenceBank = bank{
	question: "What does Bob know about this payment?",
	cases: [4]option{
		{"It has been recorded", situation{
			"Bob sends a payment three times. Two attempts meet silence, and an honest Tokyo answers the other with “accepted”.",
			"One answer is enough. The silence after the other attempts says nothing against it.",
		}},
		{"Tokyo has refused it", situation{
			"Bob's timeout expires. A minute later, an honest Tokyo's only answer to his only attempt arrives: “refused”.",
			"A late answer still counts. The timeout was only Bob's guess that none would come.",
		}},
		{"It is still waiting to be sent", situation{
			"Bob first asks Tokyo whether it is there, and will not send the payment until Tokyo replies. No reply comes.",
			"Bob knows nothing about Tokyo, but he does know what he himself has done. The payment has not left the shop.",
		}},
		{"Nothing is certain yet", situation{
			"Bob sends a payment and gets no reply. He then asks Tokyo whether it is there, and an answer to that comes immediately.",
			"The answer shows that Tokyo runs now. It does not show whether the payment was lost, or only the reply to it.",
		}},
	},
	practice: situation{
		"Bob sends a payment to Tokyo, and hears nothing for ten seconds.",
		"Tokyo may have crashed, be slow or be cut off, and either the payment or the reply may be lost. Silence looks the same in all these cases.",
	},
	practiceRight: 3,
}

var lossBank = bank{
	question: "What has the network done?",
	cases: [4]option{
		{"Lost a message", situation{
			"Carol retries once. Tokyo receives one payment in total, and no message is still on its way.",
			"Two were sent and one arrived, so the other was lost.",
		}},
		{"Duplicated a message", situation{
			"Carol pays once and never retries. Tokyo, which does not check numbers, charges her twice.",
			"One was sent and two arrived. A network can duplicate a message by itself, so payments need numbers even without retries.",
		}},
		{"Reordered two messages", situation{
			"Carol sends a deposit, and then a payment that needs it. Tokyo gets each once, and refuses the payment for lack of coins.",
			"The payment overtook the deposit, so Tokyo saw it while the account was still empty.",
		}},
		{"Delayed a message, but kept the order", situation{
			"Carol gives up waiting, and sends the same payment again. Tokyo gets both in order, and she finally gets both answers.",
			"Everything that was sent arrived once and in order. The delay alone made Carol retry.",
		}},
	},
	practice: situation{
		"Carol sends a payment once. Tokyo records it and answers, but Carol never gets an answer.",
		"The answer was lost. To Carol, that looks exactly like a lost payment.",
	},
	practiceRight: 0,
}

var capBank = bank{
	question: "In the terms of the CAP theorem, what do Bob's shops provide over the whole time described?",
	cases: [4]option{
		{"Consistency, but not availability", situation{
			"The cable breaks. The shop that reaches a majority of the computers sells, and the other turns its customers away.",
			"Nobody gets a wrong answer, but some get no service. This is the CP choice.",
		}},
		{"Availability, but not consistency", situation{
			"The cable breaks, and both shops sell the last bike in stock. The next day they compare ledgers and refund one customer.",
			"Everybody was served, but one answer was wrong. Repairing that afterwards is not consistency in the sense of CAP.",
		}},
		{"Consistency and availability", situation{
			"All week the cable works. The shops use the majority rule, and serve each customer from one agreed log.",
			"The choice arises only during a partition. That is why “two of three” is misleading.",
		}},
		{"Neither property", situation{
			"The cable breaks. One shop turns its customers away all morning. In the afternoon both sell from their own copies, and accept the same coin.",
			"Some customers were turned away, and one coin was spent twice. The theorem rules out having both properties, but it does not promise either.",
		}},
	},
	practice: situation{
		"The cable between the shops breaks. Each goes on selling from its own copy of the ledger, and Alice spends one coin in both.",
		"Both shops answer, but they no longer behave like one ledger. This is the AP choice.",
	},
	practiceRight: 1,
}

var generalsBank = bank{
	question: "Who does their half of the sale?",
	cases: [4]option{
		{"Both of them", situation{
			"Bob and Tokyo plan five messages, in turn, and Bob sends the first. Each side does its half of the sale if it receives every message that the other should send, and otherwise does not. All five arrive.",
			"The plan works in this run. What the Two Generals rules out is a plan that works in every run.",
		}},
		{"Only Bob", situation{
			"Bob and Tokyo plan seven messages, in turn, and Bob sends the first. Each side does its half of the sale if it receives every message that the other should send, and otherwise does not. Only the seventh is lost.",
			"Bob sends the seventh message, so he has all that he expects, while Tokyo does not. A longer plan just has another last message.",
		}},
		{"Only Tokyo", situation{
			"Bob and Tokyo plan six messages, in turn, and Bob sends the first. Each side does its half of the sale if it receives every message that the other should send, and otherwise does not. Only the sixth is lost.",
			"Tokyo sends the sixth message, so it has all that it expects, while Bob does not. A longer plan just has another last message.",
		}},
		{"Neither of them", situation{
			"Bob and Tokyo plan six messages, in turn, and Bob sends the first. Each side does its half of the sale if it receives every message that the other should send, and otherwise does not. The third is lost, which ends the exchange.",
			"Tokyo misses the third message and Bob the fourth, so both hold back. They are divided only if the last message is lost.",
		}},
	},
	practice: situation{
		"Bob and Tokyo plan three messages, in turn, and Bob sends the first. Each side does its half of the sale if it receives every message that the other should send, and otherwise does not. Only the third is lost.",
		"Bob has received the second message, which is all that he expects. Tokyo misses the third. The sender of the last message never knows whether it arrived.",
	},
	practiceRight: 1,
}

var replicationBank = bank{
	question: "What has gone wrong?",
	cases: [4]option{
		{"A confirmation came before the copy", situation{
			"The primary says “paid” immediately, and updates its backup once a minute. After a crash, the last forty seconds are missing.",
			"The backup lags behind the primary, so whatever was confirmed in between is lost.",
		}},
		{"The copies used different orders", situation{
			"Two honest replicas run the same program, and each gets both of Alice's payments of her last coin. One pays Bob, and the other Carol.",
			"State machine replication needs the same commands in the same order. Whichever payment comes second is refused.",
		}},
		{"The copies ran different rules", situation{
			"Two honest replicas apply the same log from start to end. The one that got new software last week accepts an entry that the other rejects.",
			"The same log gives the same state only under the same program. This is how Bitcoin split in 2013.",
		}},
		{"Too few copies were running", situation{
			"Three of five Raft computers lose power. No confirmed payment is lost, but no new one is confirmed.",
			"Raft needs a majority. Without one, it stops rather than risk two different logs.",
		}},
	},
	practice: situation{
		"Tokyo confirms Carol's payment and crashes. Its backup Seoul takes over, and has never heard of that payment.",
		"With primary-backup, a payment is safe only once the backup has it. Waiting for the backup before confirming would have prevented this.",
	},
	practiceRight: 0,
}

var orderBank = bank{
	question: "Is this atomic broadcast, and if not, why not?",
	cases: [4]option{
		{"Yes: every condition holds", situation{
			"Customers send X, then Y, then Z. Tokyo applies Y, X, Z immediately, and Berlin applies Y, X, Z a minute later.",
			"All computers apply the same payments in the same order. That need not be the order of sending, or happen at the same moment.",
		}},
		{"No: the orders differ", situation{
			"Customers send X, Y and Z. Each computer applies them as they arrive: Tokyo has Z, X, Y, and Berlin has X, Y, Z.",
			"Delivering everything is not enough. Agreeing on one order is what takes consensus.",
		}},
		{"No: somebody misses a payment", situation{
			"Customers send X, Y and Z. Tokyo applies X, Y, Z. Berlin keeps running, and applies X, Y, but never anything more.",
			"If one working computer applies a payment, all must eventually do so.",
		}},
		{"No: a payment counts twice", situation{
			"Customers send X and Y. Tokyo and Berlin both apply X, Y, X.",
			"The computers agree, but each payment must be delivered once. Numbers on the payments would reveal the duplicate.",
		}},
	},
	practice: situation{
		"In the end, Tokyo has applied the payments X, Y, Z, and Berlin has applied X, Z, Y. Customers sent exactly these three.",
		"Both have every payment, but atomic broadcast also promises one common order.",
	},
	practiceRight: 1,
}
