package rules

// Bonus is the part of a line of points by hand that stands in the column bonus. A line
// embeds it, so that it stays out of the line's public fields.
type Bonus float64

func (b Bonus) bonusPoints() float64 { return float64(b) }

// BonusOf returns the Bonus that a line embeds.
func BonusOf(line interface{ bonusPoints() float64 }) float64 { return line.bonusPoints() }
