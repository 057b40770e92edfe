// Package clusterpage writes a recording as an HTML page that stands alone. It is
// apart from package cluster so that cells do not link the viewer's scripts.
package clusterpage

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

// Write writes a page that plays the recording. It needs no network and no other
// file. Where scripts are off, it shows the story, if any, and a still picture.
func Write(w io.Writer, r *cluster.Recording) error {
	recording, err := json.Marshal(r) // escapes <, so no text can end the script element
	if err != nil {
		return err
	}
	var files [4][]byte
	for i, name := range []string{"picture.css", "cluster/viewer.css", "cluster/viewer.js", "browser.js"} {
		if files[i], err = web.Scripts.ReadFile(name); err != nil {
			return err
		}
	}
	still := r.Still()
	if len(r.Story) > 0 {
		still = r.StoryForms()["text/html"] + still
	}
	_, err = fmt.Fprintf(w, page, html.EscapeString(cmp.Or(r.Title, "A run")), files[0], files[1], still, base64.StdEncoding.EncodeToString(files[2]), recording, files[3])
	return err
}

const page = `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' data:; style-src 'unsafe-inline'; img-src data:">
<title>%[1]s</title>
<style>
body { margin: 0; padding: 16px; }
h1 { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%%); }
%[2]s
%[3]s
main .faultline-cluster { margin: auto; font-size: clamp(13px, min(1.15vw, 2vh), 20px); }
</style>
</head>
<body>
<main>
<h1>%[1]s</h1>
<div id="cluster">%[4]s</div>
</main>
<script>%[7]s</script>
<script type="application/json" id="recording">%[6]s</script>
<script type="module">
import { showCluster } from "data:text/javascript;base64,%[5]s";
const place = document.getElementById("cluster");
showCluster(place, { data: { recording: JSON.parse(document.getElementById("recording").textContent) } });
place.firstElementChild.focus();
</script>
</body>
</html>
`
