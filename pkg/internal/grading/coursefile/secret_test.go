package coursefile

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestASecretIsTakenAsTypedOrRefused(t *testing.T) {
	typed := []string{"!x9Tq-long-random", "#x9Tq", "&x9Tq", "*x9Tq", "null", "~", "abc #def", "a#b", "0x10", "1e3", "[a]", "{a}", "|", ">", "a: b", "@a", "%a", "!!str", "&a b"}
	r, alphabet := sim.NewRand(1), []rune(`ab1!#$%&*+,-./:;<=>?@[\]^_{|}~é`+"`")
	for range 3000 {
		word := make([]rune, 1+r.IntN(5))
		for i := range word {
			word[i] = alphabet[r.IntN(len(alphabet))]
		}
		typed = append(typed, string(word))
	}
	for _, word := range typed {
		c, err := parse("c", []byte("pages: true\nsecret: "+word+"\n"), known)
		if err == nil && c.Secret != word || err != nil && !strings.Contains(err.Error(), "line 2") {
			t.Errorf("%s is read as %q (%v)", word, c.Secret, err)
		}
		if c, err := parse("c", []byte("secret: '"+word+"' # a comment\n"), known); err != nil || c.Secret != word {
			t.Errorf("'%s' is read as %q (%v)", word, c.Secret, err)
		}
	}
}

func TestMergeKeysShareSettings(t *testing.T) {
	c, err := parse("c", []byte("exercises:\n  03a: &week {deadline: 2026-11-03, points: 20}\n  04b: {<<: *week, points: 30}\n"), known)
	if err != nil || !c.Exercises[1].Deadline.Equal(c.Exercises[0].Deadline) || c.Points()["04b-lamport-clock"] != 30 {
		t.Errorf("%+v, %v", c, err)
	}
}
