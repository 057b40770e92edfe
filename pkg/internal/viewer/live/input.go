//go:build !js

package live

import (
	"fmt"
	"os"
	"strings"
)

func inputText() string {
	path, inFile := strings.CutPrefix(os.Getenv(Variable), "@")
	if !inFile {
		return path
	}
	text, err := os.ReadFile(path)
	if err != nil {
		fail(fmt.Errorf("the values of the controls cannot be read: %w", err))
	}
	return string(text)
}
