package nb

import "github.com/faultline-go/faultline/pkg/internal/viewer/live"

func init() {
	live.Staging.Controls = func() any { return shownControls() }
	live.Staging.LayOut = func(casts any) (any, error) {
		var moments []moment
		for frame, cast := range casts.([][]Actor) {
			moments = append(moments, moment{frame, cast})
		}
		return layOut(moments)
	}
}
