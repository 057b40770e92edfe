package launch

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has the console's command chain.

// listChain makes a miner reply with a listing of its latest blocks.
type listChain struct{ Blocks int }

// listing is the end of a miner's chain, the oldest block first.
type listing struct {
	By     sim.ID
	Blocks []Mined
}

func (l listing) String() string { return "listed " + wording.Count(len(l.Blocks), "block") }

func init() { sim.Messages(listChain{}, listing{}) }

func parseChain(args []string, servers int) (requests []sim.Request, err error) {
	const usual, most = 12, 1000
	blocks := usual
	if len(args) > 0 {
		if blocks, err = strconv.Atoi(args[0]); err != nil || len(args) > 1 || blocks < 1 || blocks > most {
			return nil, fmt.Errorf("chain takes only a number of blocks from 1 to %d, as in: chain 30", most)
		}
	}
	for id := range sim.ID(servers) {
		requests = append(requests, sim.Request{To: id, Message: listChain{blocks}})
	}
	return requests, nil
}

func (m *miner) list(env sim.Env, blocks int) any {
	v := m.host.view()
	if !v.answered {
		return reply{noAnswer}
	}
	l := listing{By: env.ID()}
	for i := max(0, len(v.chain)-blocks); i < len(v.chain); i++ {
		l.Blocks = append(l.Blocks, Mined{v.chain[i], i + 1})
	}
	return l
}

// showChains merges the miners' listings into one table. Each block appears once, under the
// names of the miners that have it, so a fork shows as two sections with the same heights.
func showChains(replies []any) string {
	var listings []listing
	first := 1 // below this height, some listing has been cut off
	for _, r := range replies {
		if l, ok := r.(listing); ok {
			listings = append(listings, l)
			if len(l.Blocks) > 0 {
				first = max(first, l.Blocks[0].Height)
			}
		}
	}
	var headings, tips []string
	sections := map[string][]Mined{}
	for _, l := range listings {
		height := 0
		for _, b := range l.Blocks {
			height = b.Height
			holders := holdersOf(b, listings)
			if b.Height < first || holders[0] != minerName(l.By) {
				continue
			}
			heading := strings.Join(holders, ", ")
			if len(holders) < len(listings) {
				heading += " only"
			}
			if sections[heading] == nil {
				headings = append(headings, heading)
			}
			sections[heading] = append(sections[heading], b)
		}
		tips = append(tips, fmt.Sprintf("%s has %s", minerName(l.By), wording.Count(height, "block")))
	}
	if len(tips) == 0 {
		return ""
	}
	slices.SortStableFunc(headings, func(a, b string) int { return cmp.Compare(sections[a][0].Height, sections[b][0].Height) })

	var text strings.Builder
	row := func(height any, hash, miner, payments string) {
		fmt.Fprintln(&text, strings.TrimRight(fmt.Sprintf("  %5v  %-16s  %-5s  %s", height, hash, miner, payments), " "))
	}
	if len(headings) > 0 {
		row("block", "hash", "miner", "payments")
	}
	for _, heading := range headings {
		fmt.Fprintf(&text, "In the chain of %s:\n", heading)
		for _, b := range sections[heading] {
			var payments []string
			for _, p := range b.Block.Payments {
				payments = append(payments, describe(p))
			}
			row(b.Height, string(b.Block.Hash()), nameOf(b.Block.Miner), strings.Join(payments, ", "))
		}
	}
	return text.String() + strings.Join(tips, ", ") + ".\n"
}

func holdersOf(b Mined, listings []listing) (names []string) {
	for _, l := range listings {
		if slices.ContainsFunc(l.Blocks, func(other Mined) bool { return other.Block.Header == b.Block.Header }) {
			names = append(names, minerName(l.By))
		}
	}
	return names
}
