package table

import (
	"strings"
	"testing"
)

func TestUTF16WithoutAMarkIsRefused(t *testing.T) {
	_, err := Read([]byte("i\x00d\x00\n\x007\x00"), func(name string) bool { return Fold(name) == "id" })
	if err == nil || !strings.Contains(err.Error(), "save it as CSV in UTF-8") {
		t.Errorf("the error is %v", err)
	}
}

func TestDeleteLinesWritesUTF8OnlyIfItDeletes(t *testing.T) {
	const file = "name\r\nAnn\r\nWei\xdf\r\n"
	for line, want := range map[int]string{2: "\ufeffname\r\nWeiß\r\n", 9: file} {
		if got := DeleteLines([]byte(file), func(number int, _ string) bool { return number == line }); string(got) != want {
			t.Errorf("without line %d, the file is %q, want %q", line, got, want)
		}
	}
}
