package generals_test

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/consensus/generals"
	"github.com/faultline-go/faultline/pkg/sim"
)

// With OM(1), three generals do not survive one traitor, and four do.
func Example() {
	battle, err := generals.Defeat(generals.Oral(1), 3)
	fmt.Println(battle, err)
	outcome, err := battle.Run()
	fmt.Println(outcome.Obedience(), err)

	outcome, fought, err := generals.Search(generals.Oral(1), 4, sim.Group{3})
	fmt.Printf("%d battles of four: broken %q %v", fought, outcome.Broken(), err)
	// Output:
	// OM(1), 3 generals, the commander says attack; traitors: L2. L2 tells L1 that the commander said retreat. <nil>
	// IC2: violated. The commander is loyal and says attack, but L1 obeys retreat. <nil>
	// 8 battles of four: broken "" <nil>
}
