//go:build !windows

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPlots(t *testing.T) {
	dir := t.TempDir()
	for i, args := range []string{
		"retransmit", "retransmit --metric not_once --set table=disk", "ack-chain", "clock-drift --runs 1",
		"retransmit --sweep loss=0:.4:.2", "retransmit --sweep loss=0,.4 --sweep table=none,disk --metric effects",
		"cristian --sweep law=uniform,normal", "clock-drift --sweep rate_ppm=0:100:20 --runs 1", "cristian --sweep law=uniform --runs 1",
	} {
		for _, format := range []string{"svg", "png", "html"} {
			path := filepath.Join(dir, fmt.Sprintf("%d.%s", i, format))
			words := strings.Fields(args)
			if !strings.Contains(args, "--runs") {
				words = append(words, "--runs", "20")
			}
			mustCall(t, append([]string{"run"}, append(words, "--plot", path)...)...)
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			checkPicture(t, args, format, data)
		}
	}
	if left, _ := filepath.Glob(filepath.Join(dir, ".*")); len(left) > 0 {
		t.Errorf("temporary files are left: %v", left)
	}
}
