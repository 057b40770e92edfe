package report

import (
	"errors"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func TestExtendOnlyAppends(t *testing.T) {
	c := Class{Reports: []verdict.Report{{Student: "anna", Exercise: "03a"}, {Student: "jörg", Exercise: "03a"}}, Marks: Marks{{Student: "anna", Exercise: "03a"}}}
	wide := func(text string, mark unicode.BOMPolicy) string {
		encoded, _ := unicode.UTF16(unicode.LittleEndian, mark).NewEncoder().String(text)
		return encoded
	}
	for file, added := range map[string]string{
		"Title\r\n\r\nmine;Exercise;Student;Points\r\n\"x\";03a;anna;1,5": "\r\n;03a;jörg;\r\n",
		"student,exercise,points,comment\nanna,03a,1,sch\xf6n, so\n":      "j\xf6rg,03a,,\n",
		"name,exercise,bonus\ranna,03a,\r":                                "jörg,03a,\r",
		wide("student\texercise\tpoints\r\n", unicode.UseBOM):             wide("jörg\t03a\t\r\n", unicode.IgnoreBOM),
	} {
		if got, err := c.Extend([]byte(file)); err != nil || string(got) != file+added {
			t.Errorf("%q became %q (%v)", file, got, err)
		}
	}
	c.Reports[1].Student = "李"
	if got, err := c.Extend([]byte("student,exercise,points,gr\xfcn\n")); err == nil {
		t.Errorf("a name that the encoding lacks was written as %q", got)
	}
	if _, err := (table.Table{}).Append([]byte("PK\x03\x04"), [][]string{{"anna"}}); !errors.Is(err, table.ErrWorkbook) {
		t.Errorf("appending to a workbook gives %v", err)
	}
}
