package gradebook

import (
	"errors"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

func TestExtendOnlyAppends(t *testing.T) {
	lines := []Blank{{Student: "jörg", Exercise: "03a"}}
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("student\texercise\tpoints\r\n")
	const titled = "Title\r\n\r\nmine;Exercise;Student;Points\r\n\"x\";03a;anna;1,5"
	for file, want := range map[string]string{
		titled: titled + "\r\n;03a;jörg;\r\n",
		"student,exercise,points,comment\nanna,03a,1,sch\xf6n, so\n": "student,exercise,points,comment\nanna,03a,1,schön, so\njörg,03a,,\n",
		"\ufeffname,exercise,bonus\ranna,03a,\r":                     "name,exercise,bonus\ranna,03a,\rjörg,03a,\r",
		wide:                                                         "student\texercise\tpoints\r\njörg\t03a\t\r\n",
	} {
		if got, err := Extend([]byte(file), lines); err != nil || string(got) != "\ufeff"+want {
			t.Errorf("%q became %q (%v)", file, got, err)
		}
	}
	lines[0].Student = "李"
	if got, err := Extend([]byte("student,exercise,points,gr\xfcn\n"), lines); string(got) != "\ufeffstudent,exercise,points,grün\n李,03a,,\n" {
		t.Errorf("a name that Windows-1252 lacks gives %q (%v)", got, err)
	}
}

func TestAWorkbookIsNotExtended(t *testing.T) {
	book := excelize.NewFile()
	if err := book.SetSheetRow("Sheet1", "A1", &[]string{"student", "exercise", "points"}); err != nil {
		t.Fatal(err)
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Extend(file.Bytes(), []Blank{{Student: "anna", Exercise: "03a"}}); !errors.Is(err, table.ErrWorkbook) {
		t.Errorf("appending to a workbook gives %v", err)
	}
}
