package game

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Talk plays a game line by line.
type Talk struct {
	Game *Game
	Out  io.Writer
	// Save and Draw write the game to a file.
	Save, Draw func(file string) error

	before []int // how many moves there were before each line that made some
}

const help = `  3          deliver message 3; if it has already arrived, deliver a duplicate
  3 4 9-12   deliver these messages in this order; all delivers every message in flight
  wait       advance time until the next timer fires; an empty line does the same
  wait n1    advance time until one of n1's timers fires; other timers may fire first
  drop 3     lose message 3; drop all loses every message in flight
  crash n1   crash n1, which forgets everything that is not on its disk
  restart n1 restart n1 after a crash
  cut n1     partition n1 from the other servers; cut n1 n2 partitions both from the rest
  heal       end all partitions
  auto 20    make 20 random moves: deliver any message, or wait if none is in flight
  undo       undo your last command; you can repeat this
  list       list all messages in flight
  draw FILE  draw the game so far as .svg, .png, or interactive .html
  save FILE  save the game, for the command replay
  quit       end the game
`

// errQuit ends a talk.
var errQuit = errors.New("quit")

// Do executes one line and prints the result. It returns false if the game is over.
func (t *Talk) Do(line string) bool {
	words := strings.Fields(strings.ToLower(line))
	if len(words) == 0 {
		words = []string{"wait"}
	}
	moves, start := t.Game.Moves(), t.Game.now
	err := t.do(words, strings.Fields(line))
	switch {
	case errors.Is(err, errQuit):
		return false
	case err != nil:
		t.Game.Back(moves)
		first, _, _ := strings.Cut(err.Error(), "\n") // a node that panics says where, too
		t.say("%s%s.\n", strings.ToUpper(first[:1]), first[1:])
	case t.Game.Moves() > moves:
		t.before = append(t.before, moves)
		t.report(start)
	}
	return true
}

func (t *Talk) say(format string, args ...any) { fmt.Fprintf(t.Out, format+"\n", args...) }

// do carries out a command; raw has its words as they were typed.
func (t *Talk) do(words, raw []string) error {
	g, rest := t.Game, words[1:]
	switch words[0] {
	case "wait", "w":
		return t.wait(rest)
	case "deliver":
		return t.each(rest, g.Deliver)
	case "drop":
		return t.each(rest, g.Drop)
	case "crash":
		return t.servers(rest, "crash", g.Crash)
	case "restart":
		return t.servers(rest, "restart", g.Restart)
	case "cut":
		return t.cut(rest)
	case "heal":
		return g.Heal()
	case "auto":
		return t.auto(rest)
	case "undo":
		return t.undo()
	case "list":
		t.messages(len(g.now.messages))
		return nil
	case "help", "?":
		t.say("%s", help)
		return nil
	case "save":
		return t.file(raw, "save", t.Save)
	case "draw":
		return t.file(raw, "draw", t.Draw)
	case "quit", "exit", "q":
		return errQuit
	}
	return t.each(words, g.Deliver)
}

// each makes a move with each message that is named. Some may be sent only because
// of the moves before.
func (t *Talk) each(words []string, move func(n int) error) error {
	if len(words) == 0 {
		return errors.New("which message? Give its number, or all")
	}
	for _, word := range words {
		numbers, err := t.numbers(strings.TrimSuffix(word, ","))
		if err != nil {
			return err
		}
		for _, n := range numbers {
			if err := move(n); err != nil {
				return err
			}
		}
	}
	return nil
}

// numbers finds the messages that a word stands for: a single one, or of a range or
// "all" those that are under way.
func (t *Talk) numbers(word string) (list []int, err error) {
	first, last, isRange := strings.Cut(word, "-")
	from, err := strconv.Atoi(first)
	switch {
	case word == "all":
		from, last = 1, strconv.Itoa(len(t.Game.now.messages))
	case err != nil:
		return nil, fmt.Errorf("%.30q is not a move: type the number of a message, wait, or help", word)
	case !isRange:
		return []int{from}, nil
	}
	to, err := strconv.Atoi(last)
	if err != nil {
		return nil, fmt.Errorf("%.30q is not a range of messages: write it like 3-5", word)
	}
	for _, n := range t.Game.flying() {
		if from <= n && n <= to {
			list = append(list, n)
		}
	}
	if len(list) == 0 {
		return nil, errors.New("no such message is in flight")
	}
	return list, nil
}

// flying are the numbers of the messages under way.
func (g *Game) flying() (list []int) {
	for i, m := range g.now.messages {
		if m.Flying {
			list = append(list, i+1)
		}
	}
	return list
}

// wait lets the next timer fire, or timers until one of that server has.
func (t *Talk) wait(words []string) error {
	if len(words) == 0 {
		return t.Game.Wait()
	}
	ids, err := t.ids(words[:1], "wait")
	if err != nil {
		return err
	}
	for range most {
		next := t.Game.now.next
		if err := t.Game.Wait(); err != nil || next.Node == ids[0] {
			return err
		}
	}
	return fmt.Errorf("%s is not waiting for a timer", t.Game.Name(ids[0]))
}

func (t *Talk) servers(words []string, verb string, move func(sim.ID) error) error {
	ids, err := t.ids(words, verb)
	for _, id := range ids {
		if err == nil {
			err = move(id)
		}
	}
	return err
}

func (t *Talk) ids(words []string, verb string) (ids sim.Group, err error) {
	names := t.Game.now.trace.Names[:len(t.Game.now.servers)]
	for _, word := range words {
		i := slices.Index(names, strings.TrimSuffix(word, ","))
		if n, err := strconv.Atoi(word); i < 0 && err == nil && n >= 0 && n < len(names) {
			i = n
		}
		if i < 0 {
			return nil, fmt.Errorf("there is no server %.30q: choose from %s", word, strings.Join(names, ", "))
		}
		ids = append(ids, sim.ID(i))
	}
	if len(ids) == 0 {
		return nil, fmt.Errorf("%s which server? Choose from %s", verb, strings.Join(names, ", "))
	}
	return ids, nil
}

func (t *Talk) cut(words []string) error {
	ids, err := t.ids(words, "cut")
	if err != nil {
		return err
	}
	return t.Game.Cut(ids)
}

func (t *Talk) auto(words []string) error {
	n := 10
	if len(words) > 0 {
		var err error
		if n, err = strconv.Atoi(words[0]); err != nil || n < 1 || n > most {
			return fmt.Errorf("auto %.30s: give a number of moves from 1 to %d", words[0], most)
		}
	}
	return t.Game.Auto(n)
}

func (t *Talk) undo() error {
	if len(t.before) == 0 {
		return errors.New("there is nothing to undo")
	}
	t.Game.Back(t.before[len(t.before)-1])
	t.before = t.before[:len(t.before)-1]
	t.Show()
	return nil
}

func (t *Talk) file(words []string, verb string, write func(file string) error) error {
	if len(words) != 2 {
		return fmt.Errorf("%s needs the name of one file, such as %s", verb, map[string]string{"save": "game.json", "draw": "game.svg"}[verb])
	}
	if err := write(words[1]); err != nil {
		return err
	}
	t.say("Wrote %s.\n", words[1])
	return nil
}
