package check

import (
	"hash/maphash"
	"math"
	"reflect"
	"slices"
)

// seed differs from run to run. No verdict depends on it, because states with equal
// hashes are also compared.
var seed = maphash.MakeSeed()

// mostComparisons bounds the work for one state. Only states that are not even equal to
// themselves, such as those with a NaN, have that many rivals with the same hash.
const mostComparisons = 8

func mix(a, b uint64) uint64 {
	z := a*0xd1342543de82ef95 + b + 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// hashState returns a hash of a state's contents.
func hashState(state any) uint64 {
	switch s := state.(type) {
	case string:
		return maphash.String(seed, s)
	case int:
		return uint64(s)
	}
	return hashValue(reflect.ValueOf(state), nil)
}

// same compares the contents of two states or outputs.
func same(a, b any) bool {
	switch a.(type) {
	case string, int, int64, bool, nil:
		return a == b
	}
	return reflect.DeepEqual(a, b)
}

// plain reports whether == compares the contents of a value, so that it can be a map's key.
func plain(v any) bool {
	switch v.(type) {
	case string, int, int64, bool, nil:
		return true
	}
	return plainValue(reflect.ValueOf(v))
}

func plainValue(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Pointer, reflect.Map, reflect.Slice, reflect.Func:
		return false
	case reflect.Interface:
		return plainValue(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if !plainValue(v.Field(i)) {
				return false
			}
		}
	case reflect.Array:
		for i := range v.Len() {
			if !plainValue(v.Index(i)) {
				return false
			}
		}
		return v.Type().Comparable()
	}
	return true
}

// writes gives equal keys to the writes that have the same register and equal contents.
type writes map[uint64][]*Write

// key returns a value that identifies a write under ==.
func (known writes) key(w Write) any {
	if plain(w.Value) {
		return w
	}
	hash := hashState(w)
	i := slices.IndexFunc(known[hash], func(other *Write) bool { return same(*other, w) })
	if i < 0 {
		i, known[hash] = len(known[hash]), append(known[hash], &w)
	}
	return known[hash][i]
}

// hashValue follows references unless they are among those above, which lead to v.
func hashValue(v reflect.Value, above []uintptr) (h uint64) {
	if k := v.Kind(); k == reflect.Pointer || k == reflect.Map || k == reflect.Slice {
		if slices.Contains(above, v.Pointer()+uintptr(k)) {
			return 0
		}
		above = append(above, v.Pointer()+uintptr(k))
	}
	switch v.Kind() {
	case reflect.Bool:
		if v.Bool() {
			return 1
		}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return uint64(v.Int())
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return v.Uint()
	case reflect.Float32, reflect.Float64:
		return math.Float64bits(v.Float())
	case reflect.Complex64, reflect.Complex128:
		return mix(math.Float64bits(real(v.Complex())), math.Float64bits(imag(v.Complex())))
	case reflect.String:
		return maphash.String(seed, v.String())
	case reflect.Pointer, reflect.Interface:
		return mix(1, hashValue(v.Elem(), above))
	case reflect.Struct:
		for i := range v.NumField() {
			h = mix(h, hashValue(v.Field(i), above))
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			h = mix(h, hashValue(v.Index(i), above))
		}
	case reflect.Map:
		for it := v.MapRange(); it.Next(); {
			h += mix(mix(0, hashValue(it.Key(), above)), hashValue(it.Value(), above))
		}
	}
	return h
}

// opSet identifies a set of operations by the sum of 128 random bits for each. That two
// of a million sets have the same sum has a chance of 1 in 10²⁶.
type opSet [2]uint64

func (s opSet) with(index int) opSet {
	return opSet{s[0] + mix(1, uint64(index)), s[1] + mix(mix(2, uint64(index)), 0)}
}

// visited is a hash table of the places that a search has reached: a set of operations
// that have taken effect, and the state after them.
type visited struct {
	slots  []int32 // an index of places, plus 1
	places []place
}

type place struct {
	hash  uint64
	done  opSet
	state any
	// used are the sets of pending operations, as bits, with which the place was reached.
	used  uint64
	other *[]uint64
}

// mostSets bounds the sets that are compared for one place.
const mostSets = 64

// find returns the place, and adds it if it is new. It is nil if it has too many rivals.
func (t *visited) find(done opSet, state any, stateHash uint64) (p *place, known bool) {
	if 2*len(t.places) >= len(t.slots) {
		t.grow()
	}
	hash, mask := mix(done[0], stateHash), uint64(len(t.slots)-1)
	i, rivals := hash&mask, 0
	for ; t.slots[i] != 0; i = (i + 1) & mask {
		if p := &t.places[t.slots[i]-1]; p.hash == hash && p.done == done {
			if same(p.state, state) {
				return p, true
			}
			if rivals++; rivals == mostComparisons {
				return nil, false
			}
		}
	}
	t.places = append(t.places, place{hash: hash, done: done, state: state})
	t.slots[i] = int32(len(t.places))
	return &t.places[len(t.places)-1], false
}

func (t *visited) grow() {
	t.slots = make([]int32, max(32, 4*len(t.slots)))
	t.places = slices.Grow(t.places, len(t.slots)/2-len(t.places))
	mask := uint64(len(t.slots) - 1)
	for n := range t.places {
		i := t.places[n].hash & mask
		for t.slots[i] != 0 {
			i = (i + 1) & mask
		}
		t.slots[i] = int32(n + 1)
	}
}

// add says whether a place is worth searching, and remembers it. It is not if it has been
// reached with a subset of the pending operations, which leaves more of them to choose from.
func (t *visited) add(done opSet, used uint64, state any) bool {
	stateHash := hashState(state)
	p, known := t.find(done, state, stateHash)
	switch {
	case p == nil:
	case !known:
		p.used = used
	case p.used&^used == 0 || p.other != nil && slices.ContainsFunc(*p.other, func(old uint64) bool { return old&^used == 0 }):
		return false
	case p.other == nil:
		p.other = &[]uint64{used}
	case len(*p.other) < mostSets:
		*p.other = append(*p.other, used)
	default:
		_, known = t.find(opSet{done[0] + mix(3, used), done[1] + mix(4, used)}, state, stateHash)
		return !known
	}
	return true
}
