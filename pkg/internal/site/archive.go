package site

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
)

// splitArchive divides a compiled package into two archives: one with the export data, which
// the compiler reads, and one with the objects, which the linker reads. A cell needs export
// data only for the few packages that it imports directly.
func splitArchive(archive []byte) (export, objects []byte, err error) {
	const magic, header, sizeAt, sizeEnd = "!<arch>\n", 60, 48, 58 // the format of ar
	members, _ := bytes.CutPrefix(archive, []byte(magic))
	if len(members) >= header && bytes.HasPrefix(members, []byte("__.PKGDEF ")) {
		size, err := strconv.Atoi(strings.TrimSpace(string(members[sizeAt:sizeEnd])))
		if end := header + size + size%2; err == nil && size >= 0 && end <= len(members) {
			return archive[:len(magic)+end], slices.Concat([]byte(magic), members[end:]), nil
		}
	}
	return nil, nil, unknownForm("packages")
}

// unknownForm is the error for output of a Go that the user has declared tested.
func unknownForm(what string) error {
	return fmt.Errorf("this Go writes %s in a form that is not known here: unset %s, so that a tested release is used", what, gorelease.TestedVariable)
}

// table is a part of a file that consists of records of the same size.
type table struct{ Start, Rows, Width int }

// tablesOf returns the large tables of an archive's first object, as cmd/internal/goobj
// describes them. If a later Go changes that format, the files only become larger.
func tablesOf(archive []byte) []table {
	const magic, offsetsAt, blocks = "\x00go120ld", 20, 19
	tables, object := []table{}, bytes.Index(archive, []byte(magic))
	if object < 0 || len(archive) < object+offsetsAt+4*blocks {
		return tables
	}
	offset := func(block int) int {
		return object + int(binary.LittleEndian.Uint32(archive[object+offsetsAt+4*block:]))
	}
	done := object
	for _, t := range []struct{ from, to, width int }{
		{3, 8, 21},   // symbols
		{11, 14, 4},  // indexes
		{14, 15, 23}, // relocations
		{15, 16, 9},  // auxiliary symbols
	} {
		if start, end := offset(t.from), offset(t.to); done <= start && start <= end && end <= len(archive) {
			tables, done = append(tables, table{start, (end - start) / t.width, t.width}), end
		}
	}
	return tables
}

// byColumns returns a line of JSON that lists the tables, followed by the data. Each table is
// stored column by column, and each byte as its difference from the one in the row above, which
// gzip compresses much better. The page reverses this in hosts/site/columns.js.
func byColumns(data []byte, tables []table) ([]byte, error) {
	changed := slices.Clone(data)
	for _, t := range tables {
		for column := range t.Width {
			var above byte
			for row := range t.Rows {
				b := data[t.Start+row*t.Width+column]
				changed[t.Start+column*t.Rows+row], above = b-above, b
			}
		}
	}
	list, err := json.Marshal(tables)
	return slices.Concat(list, []byte("\n"), changed), err
}
