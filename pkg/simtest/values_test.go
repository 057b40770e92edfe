package simtest

import (
	"maps"
	"reflect"
	"slices"
	"testing"
)

func TestOnlyANodesOwnStringsAreFound(t *testing.T) {
	type node struct {
		t      *testing.T
		self   *node
		buffer []byte
		items  map[string][]any
	}
	n := &node{t: t, buffer: []byte("bytes"), items: map[string][]any{"key": {1, "item"}}}
	n.self = n
	found := map[string]bool{}
	stringsIn(reflect.ValueOf(n), found, map[uintptr]bool{})
	if got := slices.Sorted(maps.Keys(found)); !slices.Equal(got, []string{"item", "key"}) {
		t.Errorf("found %q", got)
	}
}
