package nb

// ShownControls returns the controls that the cell has made so far, in the form in which a scene
// sends them to the front end. Only a scene of its own kind needs it, such as the tour's scorecard.
func ShownControls() any { return shownControls() }

// LayOut returns the places of the actors, given one cast for each frame. Like [ShownControls], its
// result is only meant to be encoded as JSON for the front end.
func LayOut(casts [][]Actor) (any, error) {
	var moments []moment
	for frame, cast := range casts {
		moments = append(moments, moment{frame, cast})
	}
	return layOut(moments)
}
