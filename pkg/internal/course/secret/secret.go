// Package secret turns an instructor's secret into a key. Everything that a student can
// see, such as a seed or a quiz, must be derived from that key and never from the secret
// itself, because a student can test guesses of the secret against it.
package secret

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"sync"
)

// Stored quizzes depend on these two values.
const (
	iterations = 600_000
	salt       = "faultline graded quiz"
)

// keys holds a function that returns the key for each secret that has been used.
var keys sync.Map

// Key stretches a secret with PBKDF2. Only the first call for a secret is slow.
func Key(secret string) []byte {
	key, _ := keys.LoadOrStore(secret, sync.OnceValue(func() []byte {
		key, err := pbkdf2.Key(sha256.New, secret, []byte(salt), iterations, sha256.Size)
		if err != nil {
			panic("secret: " + err.Error()) // only invalid parameters cause an error
		}
		return key
	}))
	return key.(func() []byte)()
}

// Derive returns a value for one purpose, which reveals nothing about the key or about
// the values for other purposes.
func Derive(key []byte, purpose string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(purpose))
	return h.Sum(nil)
}
