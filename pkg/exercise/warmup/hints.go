package warmup

var hints = []string{
	"Each step needs one or two lines, and the text above it has the Go for them. After you change a cell, run that cell again, and then run the check.",
	"The Server first reads the message with ping := message.(warmup.Ping). It then calls env.Send with from and a warmup.Pong whose Number is ping.Number.",
	"The Client's Timer does exactly what its Start does: it sends the Ping and sets the timer. Its Receive cancels that timer, using the same name.",
}

var checkHints = map[string]string{
	"answer": "Which parameter of Receive says who sent the Ping, and which one holds its Number?",
	"retry":  "A timer expires only once. If the second Ping is also lost, what makes the Client send a third?",
	"stop":   "When the Pong arrives, the timer from the last Ping is still running. What happens when it expires?",
}
