package tour

import "github.com/faultline-go/faultline/pkg/nb"

// shopRow returns a shop, its keeper and the bike. The shop has a place of its own in the
// row, so that the row can wrap, and two islands fit side by side on a phone.
func shopRow(keeper, in string, row int) []nb.Actor {
	return []nb.Actor{
		{Kind: "shop", Key: keeper + "'s shop", By: keeper, In: in, Row: row},
		person(keeper, in, row),
		{Kind: "bike", Key: bikeOf(keeper), Beside: keeper},
	}
}

const dieControl = "the die"

// dieIn returns the actor that rolls a fresh seed.
func dieIn(in string, row int) nb.Actor {
	return nb.Actor{Kind: "dice", Name: "roll", Small: true, In: in, Row: row, Control: dieControl}
}
