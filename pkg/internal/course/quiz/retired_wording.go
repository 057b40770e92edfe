package quiz

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// firstWording turns each corrected phrase back into the one that was released first. Add a pair
// for a correction that leaves a question's data, key and order of options as they are.
var firstWording = strings.NewReplacer(
	"reads them in the opposite order", "reads them the other way round",
	"Tokyo has refused it", "It has been turned down",
	"receives one payment in total", "receives one payment in all",
	"Delayed a message, but kept the order", "Only delayed a message",
	"One shop turns its customers away all morning", "One shop closes its till for the morning",
	"Each side does its half of the sale if it receives every message that the other should send, and otherwise does not.",
	"Each goes ahead if every message planned for them arrives.",
	"and applies X, Y, but never anything more.", "and only ever applies X, Y.",
	"Which of these describes the fault of Lagos most precisely?", "Which kind of fault does Lagos have?",
	"Which of these is the fastest way to keep one correct ledger here?",
	"Which of these is the fastest that meets the need?",
	"No protocol can guarantee it", "No protocol will do",
	"a till (a cash register) that uses Raft, and one that waits for confirmations of mined blocks. At which does the wait grow by at least 50%?",
	"a till that uses Raft, and one that waits for confirmations of mined blocks. At which does the wait become at least half as long again?",
	"Which of the tour's timing models describes this network best?", "Which timing model describes this network best?",
	"None: in all three, messages arrive", "None: all three deliver messages",
	"The only cable is cut permanently", "The only cable is cut for good",
	"If something breaks, it is acceptable for his shop to close for a day while he repairs it.",
	"His shop may close for a day if something breaks.",
	"Delay payments for a short time at most", "Cause no harm at all",
	"Stop payments indefinitely, but not split the ledger", "Stop payments, but not split the ledger",
	"It is undone permanently", "It is undone for good",
	"It is not confirmed until the partition ends", "It is not confirmed until the repair",
	"attack. Messages may be late for an unknown period, and arrive on time after that. "+
		"The loyal generals must all reach the same decision. If they all want the same thing, they must decide on that.",
	"attack, and a message may take any time. The loyal ones must reach a decision, and the same one.",
	"and a payment needs the votes of more than two thirds of them. A power failure",
	"which vote as in PBFT or Tendermint. A power cut",
	"Who does their half of the sale?", "Who goes ahead with the sale?",
	"Bob first asks Tokyo whether it is there, and will not send the payment until Tokyo replies.",
	"Bob pings Tokyo first, and holds the payment back until Tokyo replies.",
	"He then asks Tokyo whether it is there, and an answer to that comes immediately.",
	"He then pings Tokyo, and an answer to the ping comes immediately.",
	"but Carol never gets an answer.", "but Carol waits forever.",
	"and no message is still on its way.", "and nothing is still in flight.",
	"shops provide over the whole time described?", "shops provide in this period?",
	"The one that got new software last week", "The one that was updated last week",
	"that it votes for Carol's. Both payments spend the same coin.", "that it votes for Carol's.",
	"and most of the computing power is honest. The network is fast, and a tiny risk is acceptable.",
	"and most of the computing power is honest.",
	"Have two conflicting payments declared final by a vote", "Have two conflicting payments declared final",
)

// asFirstWorded returns the question without the corrections of its text and its options.
func (q Question) asFirstWorded() Question {
	q.Text = firstWording.Replace(q.Text)
	q.Options = slices.Clone(q.Options)
	for i, option := range q.Options {
		q.Options[i] = firstWording.Replace(option)
	}
	return q
}

// asWordedIn returns the quiz with the first wording of each question that a notebook has in that wording.
func (z Quiz) asWordedIn(n *notebook.Notebook) Quiz {
	z.Questions = slices.Clone(z.Questions)
	for i, q := range z.Questions {
		if first := q.asFirstWorded(); first.isAskedIn(n, i+1) {
			z.Questions[i] = first
		}
	}
	return z
}
