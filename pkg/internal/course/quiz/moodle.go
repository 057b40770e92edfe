package quiz

import (
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"html"
	"io"
	"strconv"
	"strings"
)

// The elements below are those that Moodle's importer reads, in question/format/xml/format.php.

type moodleQuiz struct {
	XMLName   xml.Name         `xml:"quiz"`
	Questions []moodleQuestion `xml:"question"`
}

// moodleQuestion is a question, or with the type "category", the category of those that follow.
type moodleQuestion struct {
	Type      string         `xml:"type,attr"`
	Category  *moodleText    `xml:"category"`
	Name      *moodleText    `xml:"name"`
	Text      *moodleText    `xml:"questiontext"`
	Feedback  *moodleText    `xml:"generalfeedback"`
	Grade     int            `xml:"defaultgrade,omitempty"`
	Single    string         `xml:"single,omitempty"`
	Shuffle   string         `xml:"shuffleanswers,omitempty"`
	Numbering string         `xml:"answernumbering,omitempty"`
	Answers   []moodleAnswer `xml:"answer"`
}

type moodleText struct {
	Format string      `xml:"format,attr,omitempty"`
	Text   string      `xml:"text"`
	File   *moodleFile `xml:"file"`
}

type moodleFile struct {
	Name     string `xml:"name,attr"`
	Path     string `xml:"path,attr"`
	Encoding string `xml:"encoding,attr"`
	Data     string `xml:",chardata"`
}

type moodleAnswer struct {
	Fraction int `xml:"fraction,attr"` // a percentage of the question's grade
	moodleText
	Tolerance string `xml:"tolerance,omitempty"`
}

// WriteMoodle writes the questions as Moodle XML. Each topic is a category that holds its
// distinct variants, so that a quiz in Moodle can draw one question from each.
func WriteMoodle(w io.Writer, variants []Quiz) error {
	var all moodleQuiz
	for i, first := range variants[0].Questions {
		topic := fmt.Sprintf("%02d %s", i+1, first.Title)
		all.Questions = append(all.Questions, moodleQuestion{Type: "category", Category: &moodleText{Text: "$course$/top/Faultline quiz/" + topic}})
		seen := map[string]bool{}
		for _, z := range variants {
			q := z.Questions[i]
			if seen[q.Text+q.Description] {
				continue
			}
			seen[q.Text+q.Description] = true
			m, err := moodleQuestionOf(q, fmt.Sprintf("%s (%d)", topic, len(seen)))
			if err != nil {
				return err
			}
			all.Questions = append(all.Questions, m)
		}
	}
	data, err := xml.MarshalIndent(all, "", "  ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, data)
	}
	return err
}

func moodleQuestionOf(q Question, name string) (moodleQuestion, error) {
	m := moodleQuestion{Name: &moodleText{Text: name}, Text: asHTML(q.Text), Feedback: asHTML(q.Explanation), Grade: 1}
	if q.Picture != nil {
		png, err := q.PNG()
		if err != nil {
			return m, err
		}
		m.Text.File = &moodleFile{Name: q.ID + ".png", Path: "/", Encoding: "base64", Data: base64.StdEncoding.EncodeToString(png)}
		m.Text.Text += fmt.Sprintf(`<p><img src="@@PLUGINFILE@@/%s" alt="%s" style="max-width:100%%"></p>`, m.Text.File.Name, html.EscapeString(q.Description))
	}
	if len(q.Options) == 0 {
		number := func(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
		m.Text.Text += asHTML(fmt.Sprintf("Type only the number, without “%s”.", q.Units[0])).Text
		m.Type, m.Answers = "numerical", []moodleAnswer{{Fraction: 100, moodleText: moodleText{Text: number(q.Value)}, Tolerance: number(q.Tolerance)}}
		return m, nil
	}
	m.Type, m.Single, m.Shuffle, m.Numbering = "multichoice", "true", "true", "ABCD"
	for _, option := range q.Options {
		m.Answers = append(m.Answers, moodleAnswer{moodleText: *asHTML(option)})
	}
	m.Answers[q.Right].Fraction = 100
	return m, nil
}

func asHTML(text string) *moodleText {
	return &moodleText{Format: "html", Text: "<p>" + strings.Join(Paragraphs(html.EscapeString(text)), "</p><p>") + "</p>"}
}
