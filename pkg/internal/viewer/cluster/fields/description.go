package fields

import "reflect"

// Description is a value that has been read elsewhere, such as in the grader's
// sandbox. A [Tree] shows it as it would have shown the value.
type Description []Entry

// Entry is a row of a Description. Parent is the index of an earlier entry, or -1.
type Entry struct {
	Parent     int
	Name, Text string
}

// Describe returns the rows that add gives a new tree.
func Describe(names []string, add func(*Tree)) Description {
	o := Outline{Reader: Reader{Names: names}}
	t := o.NewTree()
	add(t)
	d := make(Description, len(o.Rows))
	for i, row := range o.Rows {
		d[i] = Entry{row.Parent, row.Name, t.texts[i]}
	}
	return d
}

// described adds the rows of v if it is a Description. If name is not empty, it
// replaces the names of the top-level entries.
func (t *Tree) described(parent int, name string, v reflect.Value) bool {
	if !v.IsValid() || v.Type() != reflect.TypeFor[Description]() || !v.CanInterface() {
		return false
	}
	var rows []int
	for _, e := range v.Interface().(Description) {
		above := parent
		if e.Parent >= 0 && e.Parent < len(rows) {
			above = rows[e.Parent]
		} else if name != "" {
			e.Name = name
		}
		rows = append(rows, t.set(above, e.Name, []byte(e.Text)))
	}
	return true
}
