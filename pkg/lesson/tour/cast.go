package tour

import (
	"cmp"
	"fmt"

	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The people of the story. A person's name is also the key of the actor.
const (
	alice = "Alice" // wants a bike without paying
	bob   = "Bob"   // sells bikes
	carol = "Carol" // is an honest customer
	dave  = "Dave"  // runs Bob's second shop
)

// cities names the computers, in the order of their IDs.
var cities = []string{"Tokyo", "Seoul", "Berlin", "Paris", "Lagos", "Lima", "Oslo"}

// The keys of the islands. Bob's shop is in the west, and Dave's is in the east.
const (
	north  = "north"
	west   = "west"
	middle = "middle"
	east   = "east"
)

// sea is the backdrop of every scene.
const sea = "sea"

// island returns an island in a row of the stage.
func island(key string, row int) nb.Actor {
	return nb.Actor{Kind: "island", Key: key, Row: row}
}

// person returns a person in a row of a shape, or of the stage if in is empty.
func person(name, in string, row int) nb.Actor {
	return nb.Actor{Kind: "person", Name: name, In: in, Row: row}
}

// computer returns the computer with this ID, placed like a person.
func computer(id sim.ID, in string, row int) nb.Actor {
	return nb.Actor{Name: cities[id], In: in, Row: row}
}

// shop returns the bike and the shop that stand on either side of Bob or Dave.
func shop(keeper string) []nb.Actor {
	return []nb.Actor{
		{Kind: "bike", Key: bikeOf(keeper), Beside: keeper},
		{Kind: "shop", Key: keeper + "'s shop", Beside: keeper, By: keeper},
	}
}

func bikeOf(keeper string) string { return keeper + "'s bike" }

// handOver moves a shopkeeper's bike to a customer.
func handOver(v *nb.View, keeper, customer string) {
	actor(v, bikeOf(keeper)).Beside = customer
}

// actor returns the actor with this key or name. The pointer is valid until the cast grows.
func actor(v *nb.View, key string) *nb.Actor {
	for i, a := range v.Cast {
		if cmp.Or(a.Key, a.Name) == key {
			return &v.Cast[i]
		}
	}
	panic(fmt.Sprintf("the cast has no actor %q", key))
}

// withPeople returns a function for nb.Scene that gives the first IDs to the cell's nodes,
// and the following ones to the people. A person is made afresh for each run.
func withPeople(
	nodes int, newNode func(sim.ID) sim.Node, people ...func() sim.Node,
) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		if int(id) < nodes {
			return newNode(id)
		}
		return people[int(id)-nodes]()
	}
}
