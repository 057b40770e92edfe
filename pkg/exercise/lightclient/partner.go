package lightclient

import "github.com/faultline-go/faultline/pkg/sim"

// clusterPartner makes every process of a real cluster a full node, except the first.
func clusterPartner(id sim.ID, _ int, _ string) sim.Node {
	if id > 0 {
		return new(Peer)
	}
	return nil
}
