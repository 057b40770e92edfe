package sample

// ballast makes garbage collections rarer in the test programs that import this package.
// A simulation allocates much but keeps little, so without it the collector takes a fifth of a
// test's time. Unlike a higher GOGC, it does not multiply the memory of a test that keeps much.
//
//lint:ignore U1000 It only takes up room.
var ballast []byte

func init() { ballast = make([]byte, 64<<20) }
