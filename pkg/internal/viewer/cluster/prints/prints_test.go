package prints

import (
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"
)

func TestPrintsBelongToTheirStep(t *testing.T) {
	stdout := os.Stdout
	c, err := Start()
	if err != nil {
		t.Fatal(err)
	}
	fmt.Print("discarded")
	c.End(-1)
	c.End(0)
	fmt.Println("one")
	fmt.Fprint(os.Stderr, "two")
	c.End(1)
	fmt.Print(strings.Repeat("x", 1<<20))
	c.End(2)
	got := c.Stop()
	if want := (Printed{1: "one\ntwo", 2: strings.Repeat("x", perStep) + cutNote}); !maps.Equal(got, want) || os.Stdout != stdout {
		t.Errorf("the steps have printed %.100v", got)
	}
}
