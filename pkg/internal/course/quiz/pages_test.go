package quiz

import (
	"bytes"
	"encoding/base64"
	"encoding/xml"
	"html"
	"image/png"
	"strings"
	"testing"
)

// The test reads the file by the paths that Moodle's importer uses.
func TestMoodle(t *testing.T) {
	z := PracticeQuiz()
	var out bytes.Buffer
	if err := WriteMoodle(&out, []Quiz{z, z}); err != nil {
		t.Fatal(err)
	}
	var file struct {
		Questions []struct {
			Type     string `xml:"type,attr"`
			Category string `xml:"category>text"`
			Name     string `xml:"name>text"`
			Text     string `xml:"questiontext>text"`
			Feedback string `xml:"generalfeedback>text"`
			File     struct {
				Name string `xml:"name,attr"`
				Data string `xml:",chardata"`
			} `xml:"questiontext>file"`
			Answers []struct {
				Fraction  string  `xml:"fraction,attr"`
				Text      string  `xml:"text"`
				Tolerance float64 `xml:"tolerance"`
			} `xml:"answer"`
		} `xml:"question"`
	}
	if err := xml.Unmarshal(out.Bytes(), &file); err != nil || len(file.Questions) != 2*len(z.Questions) {
		t.Fatalf("%d entries, want a category and one distinct question for each topic: %v", len(file.Questions), err)
	}
	for i, q := range z.Questions {
		category, m := file.Questions[2*i], file.Questions[2*i+1]
		if category.Type != "category" || !strings.HasSuffix(category.Category, q.Title) || m.Name == "" || !strings.Contains(html.UnescapeString(m.Feedback), q.Explanation) {
			t.Errorf("%s: %+v", q.ID, category)
		}
		if q.Options == nil && (m.Type != "numerical" || m.Answers[0].Text+" "+q.Units[0] != q.Solution() || m.Answers[0].Tolerance != q.Tolerance) {
			t.Errorf("%s: %+v", q.ID, m.Answers)
		}
		for j, option := range q.Options {
			if a := m.Answers[j]; m.Type != "multichoice" || (a.Fraction == "100") != (j == q.Right) || html.UnescapeString(a.Text) != "<p>"+option+"</p>" {
				t.Errorf("%s: %+v", q.ID, a)
			}
		}
		_, err := png.Decode(base64.NewDecoder(base64.StdEncoding, strings.NewReader(m.File.Data)))
		if embedded := err == nil && strings.Contains(m.Text, `src="@@PLUGINFILE@@/`+m.File.Name); embedded != (q.Picture != nil) {
			t.Errorf("%s: the picture is embedded: %v (%v)", q.ID, embedded, err)
		}
	}
}

func TestOnlyTheKeyHasTheAnswers(t *testing.T) {
	quizzes := []Quiz{PracticeQuiz()}
	var paper, key strings.Builder
	if a, b := WritePaper(&paper, quizzes[0], 0), WriteKey(&key, quizzes); a != nil || b != nil {
		t.Fatal(a, b)
	}
	asked, told := html.UnescapeString(paper.String()), html.UnescapeString(key.String())
	for _, q := range quizzes[0].Questions {
		if !strings.Contains(asked, Paragraphs(q.Text)[0]) || strings.Contains(asked, q.Explanation) ||
			!strings.Contains(told, q.Explanation) || !strings.Contains(told, "<b>"+q.Solution()+"</b>") {
			t.Errorf("%s is not on the paper, or its answer is not only in the key", q.ID)
		}
	}
}
