package nb

import (
	"maps"
	"strings"
	"sync/atomic"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// advised returns a live output whose static forms say what a front end without our renderers
// is missing. It returns any other output unchanged. Of a cell's controls, only the first gets advice.
func advised(o Output) Output {
	var advice live.Advice
	switch {
	case o[live.SceneMIME] != "":
		advice = live.ForScene
	case strings.HasPrefix(o[live.ClusterMIME], `{"key":`):
		advice = live.ForCluster
	case o[live.ClusterMIME] != "":
		advice = live.ForDebugger
	case o[live.ControlMIME] != "" && !controlAdvised.Swap(true):
		advice = live.ForControls
	default:
		return o
	}
	o = maps.Clone(o)
	o[protocol.MIMETextPlain] = advice.BelowText(o[protocol.MIMETextPlain])
	if page, ok := o[protocol.MIMETextHTML]; ok {
		o[protocol.MIMETextHTML] = page + advice.HTML()
	}
	if svg, ok := o[protocol.MIMEImageSVG]; ok {
		o[protocol.MIMEImageSVG] = advice.BelowSVG(svg)
	}
	return o
}

var controlAdvised atomic.Bool
