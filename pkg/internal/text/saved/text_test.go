package saved

import "testing"

func TestText(t *testing.T) {
	for name, data := range map[string]string{
		"UTF-8":                "Zoë",
		"with a mark":          "\ufeffZoë",
		"UTF-16":               "\xff\xfeZ\x00o\x00\xeb\x00",
		"UTF-16, big-endian":   "\xfe\xff\x00Z\x00o\x00\xeb",
		"UTF-16 without marks": "Z\x00o\x00\xeb\x00",
		"Windows-1252":         "Zo\xeb",
	} {
		if text, guessed := Text([]byte(data)); string(text) != "Zoë" || guessed != (name == "Windows-1252") {
			t.Errorf("%s: %q, %v", name, text, guessed)
		}
	}
	if text, guessed := Text([]byte("Zoë Müller\xff")); string(text) != "Zoë Müller\ufffd" || !guessed {
		t.Errorf("a broken character: %q, %v", text, guessed)
	}
}
