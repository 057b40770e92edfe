//go:build browser && speed

package labtest

import (
	"strings"
	"testing"
	"time"
)

// TestClusterCost measures the time from a click in a cluster of five Raft servers to
// the frame that shows its effect.
func TestClusterCost(t *testing.T) {
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		target := 100 * time.Millisecond
		if !strings.HasSuffix(t.Name(), "/lab") {
			target = 300 * time.Millisecond
			lab.goIsWarm()
		}
		c := open("%%\ngame.Cluster(\"raft\")").runCluster(0)
		c.seek(450 * time.Millisecond)
		c.selectProcess(0)
		judgeMedian(t, "a click", target, func() []float64 {
			return awaited[[]float64](lab, "crash and restart a server", `(async (cluster, times) => {
			const frame = () => new Promise(requestAnimationFrame), life = () => cluster.querySelector('[data-process="0"]').dataset.life;
			while (times.length < 21) {
				const before = life(), start = performance.now();
				cluster.querySelector(".fc-actions button").click();
				while (life() === before) await frame();
				await new Promise(resolve => setTimeout(resolve));
				times.push(performance.now() - start);
			}
			return times;
		})(`+c.find(".faultline-cluster")+`, [])`)
		})
	})
}
