package live

// Staging lends two private parts of package nb to the tour's scorecard, which is a scene
// of its own kind. Package nb fills it in. The results only have to have a JSON form.
var Staging struct {
	// Controls returns the controls that the cell has made so far.
	Controls func() any
	// LayOut takes a [][]nb.Actor, with one cast for each frame, and returns their places.
	LayOut func(casts any) (layouts any, err error)
}
