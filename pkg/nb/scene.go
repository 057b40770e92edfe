package nb

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// SceneOptions says what a [Scene] shows. End is required, and so is Question or Chart.
type SceneOptions struct {
	// Title describes the situation before the run begins.
	Title string
	// Question is what the reader bets on, by choosing one of two to four Answers. Without Answers and
	// Chart, there is no bet: the scene opens at the end of its run, and the reader can move immediately.
	Question string
	Answers  []string
	// Chart, if not nil, returns the arguments of a [Guess]. Without Question and Answers, the reader
	// guesses on the chart, and then plays the run. With them, the run comes first, and the chart
	// is offered afterwards, with no guess. It is not called for the reader's moves.
	Chart func() (GuessOptions, []chart.Series)
	// End judges the finished run. It must not change the world.
	End func(w *sim.World) Outcome

	// Cast has the actor of each process, in the order of the IDs. Further actors only stand
	// on the stage. By default, the processes are computers that stand in a ring.
	Cast []Actor
	// View, if not nil, is called after every event, and may change what is shown.
	View func(w *sim.World, v *View)
	// Label returns the text on a message, or "" if the message is not to be drawn. The default is fmt.Sprint.
	Label func(message any) string
	// Messages is how messages are drawn: "" as envelopes, or as a "coin", a "block" or a "runner".
	// Envelopes have wings in the country, and blocks travel by boat at sea.
	Messages string
	// Backdrop is the scenery behind the actors: "" for none, or town, country, sea, sky, mine or theatre.
	Backdrop string
	// Colors gives words a colour: ochre, blue, magenta or purple. An actor, message or block takes the
	// colour of the first such word in its text. Alice, Bob, Carol and Dave have these four already.
	// There is also red, for a value of that name. Avoid it otherwise, because bad outcomes are red.
	Colors map[string]string
	// Timer is the name of a timer that is drawn as a ring around each process that has set it.
	Timer string
	// Duration is the length of the run. The default is that of [ClusterOptions].
	Duration time.Duration

	// The reader may crash and restart the processes in Crash, catch messages if Catch
	// is set, and send each of the Requests to the first process that it lists. If the message
	// of a request is a sim.Fault, that fault happens instead, at the moment of the move.
	Crash    sim.Group
	Catch    bool
	Requests []Request
}

// View is one moment of a scene.
type View struct {
	// Caption starts as the latest text that a process has passed to Env.Note. If it is empty, the previous one stays.
	Caption string
	// Cast starts as that of the options. Actors may be added at its end.
	Cast []Actor
	// Chains are drawn below the actors.
	Chains []Chain
	// Requests starts as the labels of all requests. The reader is offered those that it is left with.
	Requests []string
	// Waits stops the run when it becomes true, until the reader makes a move. End then says what there is to decide.
	Waits bool
}

// Chain is a row of blocks.
type Chain struct {
	Name   string  `json:"name"`
	Blocks []Block `json:"blocks"`
	// After, if not zero, draws the chain as a branch that builds on this many blocks of the first chain.
	After int `json:"after,omitempty"`
	// Unlinked leaves out the links between the blocks, for a row that is only a list.
	Unlinked bool `json:"unlinked,omitempty"`
	// Control lets the reader drag the blocks into another order. It is the label of a control
	// whose options have one letter for each block, in the blocks' order.
	Control string `json:"control,omitempty"`
}

// Block is a box in a [Chain].
type Block struct {
	Text string `json:"text,omitempty"`
	// By gives the block the colour of this word, instead of one in its Text. If the word has no colour, those in the Text get theirs.
	By string `json:"by,omitempty"`
	// State is "", "bad" for a block that is invalid, or "dropped" for one that no longer counts.
	State string `json:"state,omitempty"`
	// Control is the label of a control, as in [Actor]. With an Option, a click chooses that one instead of the next.
	Control string `json:"control,omitempty"`
	Option  string `json:"option,omitempty"`
}

// Outcome is how a run has ended.
type Outcome struct {
	// Answer is the right one of the scene's Answers.
	Answer string `json:"answer"`
	// Text states the outcome in a few words, in green if it is Good, and otherwise in red.
	// Good judges the system, even if the reader plays its attacker. Why explains the outcome.
	Good  bool   `json:"good"`
	Text  string `json:"text"`
	Why   string `json:"why,omitempty"`
	Goals []Goal `json:"goals,omitempty"`
}

// Goal is a task for the reader. Once it has been reached, it stays ticked.
type Goal struct {
	Text    string `json:"text"`
	Reached bool   `json:"reached,omitempty"`
}

// Scene shows a run to a beginner. The reader sees the situation, bets on the outcome, watches
// the run, and then tries to reach its goals with the cell's controls and the scene's moves.
// The first two arguments are those of sim.New. Make all controls before calling Scene.
//
// The run is stored in the output, so it plays without a kernel. It may have at most 3,000 events.
func Scene(c sim.Config, newNode func(sim.ID) sim.Node, o SceneOptions) {
	data := sceneData{Title: o.Title, Question: o.Question, Answers: o.Answers, Messages: o.Messages, Backdrop: o.Backdrop, Colors: o.Colors, Crash: o.Crash, Catch: o.Catch}
	var spec cluster.Spec
	var err error
	if o.Cast, err = arrange(o.Cast, o.Requests); err == nil {
		spec, err = o.spec(c, newNode)
	}
	if err == nil {
		data.Requests = spec.Requests
		data.collectExplorer(spec.Script)
		data.Key, data.Recording, err = cluster.ServeScene(spec)
	}
	if err == nil && data.Recording != nil && o.Chart != nil {
		guess, series := o.Chart()
		data.Question = cmp.Or(o.Question, guess.Question)
		guess.Question = data.Question
		if data.Chart, err = guess.chart(series); err == nil && o.Answers != nil {
			data.Chart.Stops = data.Chart.Stops[:1] // nobody guesses on this chart
		}
	}
	switch {
	case err != nil:
		fail(fmt.Errorf("nb.Scene: %w", err))
	case data.Chart != nil && o.Answers == nil:
		situation, result := data.stills()
		run, guess := data.Recording.Scene.Outcome.(Outcome), data.Chart.Outcome
		guess.Why += " " + run.Text
		data.show(situation, data.Chart.still()+result, guess)
	case data.Recording != nil:
		situation, result := data.stills()
		data.show(situation, result, data.Recording.Scene.Outcome.(Outcome))
	}
}

// sceneData is what the front end gets. It has a Recording, a Chart or both.
type sceneData struct {
	Key       string             `json:"key,omitempty"`
	Title     string             `json:"title,omitempty"`
	Question  string             `json:"question"`
	Answers   []string           `json:"answers,omitempty"`
	Messages  string             `json:"messages,omitempty"`
	Backdrop  string             `json:"backdrop,omitempty"`
	Colors    map[string]string  `json:"colors,omitempty"`
	Controls  []control          `json:"controls,omitempty"`
	Crash     sim.Group          `json:"crash,omitempty"`
	Catch     bool               `json:"catch,omitempty"`
	Requests  []cluster.Request  `json:"requests,omitempty"`
	Recording *cluster.Recording `json:"recording,omitempty"`
	Chart     *guessChart        `json:"chart,omitempty"`
	Explorer  *explorer.Data     `json:"explorer,omitempty"`
}

// show sends the scene. A viewer without our renderer gets the picture of the situation, and
// below it, folded, the outcome with its picture.
func (d sceneData) show(situation, result string, outcome Outcome) {
	d.Controls = shownControls()
	encoded, err := json.Marshal(d)
	if err != nil {
		fail(fmt.Errorf("a scene's numbers must be finite: %w", err))
		return
	}
	text := strings.TrimSpace(d.Title + " " + d.Question)
	escape := strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace
	page := fmt.Sprintf("%s<p>%s</p><details><summary>What happens</summary>%s<p><b>%s</b> %s</p></details>", situation, escape(text), result, escape(outcome.Text), escape(outcome.Why))
	send(Output{live.SceneMIME: string(encoded), protocol.MIMETextHTML: page, protocol.MIMETextPlain: text})
}

func (o SceneOptions) spec(c sim.Config, newNode func(sim.ID) sim.Node) (cluster.Spec, error) {
	processes := c.Nodes + c.Clients
	if err := o.check(processes); err != nil {
		return cluster.Spec{}, err
	}
	cast := o.cast(c)
	if c.Names == nil {
		for _, actor := range cast[:max(processes, 0)] {
			c.Names = append(c.Names, actor.Name)
		}
	}
	spec, err := clusterSpec(c, newNode, []ClusterOptions{{Title: o.Title, Duration: o.Duration, Requests: o.Requests, Paused: true, Label: o.Label}})
	spec.Script = &cluster.Script{View: o.view(cast, processes), End: o.end, Layout: layOutRun(processes, o.Timer != ""), Timer: o.Timer}
	if o.Label == nil {
		spec.Label = func(message any) string { return fmt.Sprint(message) }
	}
	return spec, err
}

// cast gives each process an actor with a name.
func (o SceneOptions) cast(c sim.Config) []Actor {
	cast, processes := slices.Clone(o.Cast), c.Nodes+c.Clients
	for id := range processes {
		if len(o.Cast) == 0 {
			sin, cos := math.Sincos(2 * math.Pi * float64(id) / float64(processes))
			cast = append(cast, Actor{X: math.Round(50 + 34*sin), Y: math.Round(52 - 30*cos)})
		}
		if id < len(c.Names) {
			cast[id].Name = cmp.Or(cast[id].Name, c.Names[id])
		}
		cast[id].Name = cmp.Or(cast[id].Name, fmt.Sprint("n", id))
	}
	return cast
}

var backdrops = []string{"town", "country", "sea", "sky", "mine", "theatre"}

func (o SceneOptions) check(processes int) error {
	isBet := o.Question != "" && len(o.Answers) >= 2 && len(o.Answers) <= 4
	isGuess := o.Question == "" && o.Answers == nil && o.Chart != nil
	isPuzzle := o.Question != "" && o.Answers == nil && o.Chart == nil
	switch {
	case !isBet && !isGuess && !isPuzzle:
		return errors.New("it needs a Question, with two to four Answers for a bet or none for a puzzle, or else a Chart alone")
	case o.End == nil:
		return errors.New("it needs the function End, which finds the right answer in the finished run")
	case !slices.Contains([]string{"", "coin", "block", "runner"}, o.Messages):
		return fmt.Errorf("the option Messages is %q: leave it out for envelopes, or choose coin, block or runner", o.Messages)
	case !slices.Contains(backdrops, o.Backdrop) && o.Backdrop != "":
		return fmt.Errorf("the option Backdrop is %q: leave it out for a plain stage, or choose one of %s", o.Backdrop, strings.Join(backdrops, ", "))
	case len(o.Cast) > 0 && len(o.Cast) < processes:
		return fmt.Errorf("the Cast has %d actors for %d processes: give one for each, or none", len(o.Cast), processes)
	case slices.ContainsFunc(o.Crash, func(id sim.ID) bool { return id < 0 || int(id) >= processes }):
		return fmt.Errorf("the option Crash is %v, but the IDs go from 0 to %d", o.Crash, processes-1)
	}
	for _, word := range slices.Sorted(maps.Keys(o.Colors)) {
		if word == "" || !slices.Contains([]string{"ochre", "blue", "magenta", "purple", "red"}, o.Colors[word]) {
			return fmt.Errorf("the colour of %q is %q: give a word ochre, blue, magenta, purple or red; green is kept for outcomes", word, o.Colors[word])
		}
	}
	return nil
}

func (o SceneOptions) view(cast []Actor, processes int) func(*sim.World, string) cluster.Moment {
	var labels []string
	for _, request := range o.Requests {
		labels = append(labels, request.Label)
	}
	return func(w *sim.World, note string) cluster.Moment {
		v := View{Caption: note, Cast: slices.Clone(cast), Requests: slices.Clone(labels)}
		for id := range sim.ID(processes) {
			v.Cast[id].Says = cmp.Or(w.Status(id), v.Cast[id].Says)
		}
		if o.View != nil {
			o.View(w, &v)
		}
		for _, label := range v.Requests {
			if !slices.Contains(labels, label) {
				panic(fmt.Sprintf("it offers %q, but the labels of the Requests are %q", label, labels))
			}
		}
		moment := cluster.Moment{Caption: v.Caption, Requests: slices.Clone(v.Requests), Waits: v.Waits}
		for _, actor := range v.Cast {
			moment.Cast = append(moment.Cast, actor)
		}
		if v.Chains != nil {
			moment.Chains = copyOf(v.Chains)
		}
		return moment
	}
}

// copyOf returns chains that stay as they are if the author goes on changing these. No list of blocks is nil.
func copyOf(chains []Chain) []Chain {
	chains = slices.Clone(chains)
	for i, chain := range chains {
		chains[i].Blocks = append([]Block{}, chain.Blocks...)
	}
	return chains
}

func (o SceneOptions) end(w *sim.World) (any, error) {
	outcome := o.End(w)
	if o.Answers != nil && !slices.Contains(o.Answers, outcome.Answer) {
		return nil, fmt.Errorf("the function End gives the answer %q, which is not among the Answers %q", outcome.Answer, o.Answers)
	}
	return outcome, nil
}
