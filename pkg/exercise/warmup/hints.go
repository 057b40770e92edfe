package warmup

var checkHints = map[string]string{
	"answer": "Which parameter of Receive says who sent the Ping, and which one holds its Number?",
	"retry":  "A timer expires only once. If the second Ping is also lost, what makes the Client send a third?",
	"stop":   "When the Pong arrives, the timer from the last Ping is still running. What happens when it expires?",
}

var laterHints = map[string][]string{
	"answer": {
		"The parameter `from` is the sender, and `message` holds the `Ping`. Go lets you read the `Ping`'s `Number` only after you have stated the `message`'s type.",
		"In the Server's `Receive`, delete the line with `panic`. First read the message with `ping := message.(warmup.Ping)`. On the next line, call `env.Send(from, warmup.Pong{Number: ping.Number})`.",
	},
	"retry": {
		"Each retry must also set the timer for the next one. The Client's `Timer` therefore does exactly what its `Start` does.",
		"In the Client's `Timer`, delete the line with `panic`. Copy the two lines inside `Start` to its place: the first sends the `Ping`, and the second sets the timer `\"retry\"` again.",
	},
	"stop": {
		"Ann retries only when her timer expires. If she cancels that timer when the `Pong` arrives, she sends nothing more.",
		"In the Client's `Receive`, replace the line with `panic` by `env.CancelTimer(\"retry\")`. That is the name that `Start` and `Timer` give to the timer.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Each step needs one or two lines, and the text above it has the Go for them. After you change a cell, run that cell again, and then run the check.",
	"The Server first reads the message with ping := message.(warmup.Ping). It then calls env.Send with from and a warmup.Pong whose Number is ping.Number.",
	"The Client's Timer does exactly what its Start does: it sends the Ping and sets the timer. Its Receive cancels that timer, using the same name.",
}
