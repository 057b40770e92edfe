import assert from "node:assert/strict";
import { test } from "node:test";
import { merge } from "./merge.js";

/** @type {(cells: Record<string, string>) => Content} A cell is an answer if its ID says so. */
const notebook = (cells) => ({
  cells: Object.entries(cells).map(([id, source]) => ({
    id,
    cell_type: "code",
    source,
    metadata: id.startsWith("answer") ? { nbgrader: { solution: true } } : {},
  })),
});

/** @param {string[]} fields */
const struct = (...fields) => ["type Node struct {", ...fields.map((field) => field && `\t${field}`), "}"].join("\n");

/** @param {string[]} lines */
const start = (...lines) => ["func (n *Node) Start() {", ...lines.map((line) => `\t${line}`), "}"].join("\n");

const helper = "// mine is my helper.\nfunc mine() {}",
  added = "00000000-0000-4000-8000-000000000000";

/** @typedef {Record<string, string>} Cells */
/** @type {Record<string, {original: Cells, mine: Cells, latest: Cells, want: Cells, conflicts?: string[]}>} */
const cases = {
  "an edit stays, and a correction of the same cell arrives": {
    original: { a: `${struct("x int")}\n\n${start("wrong()")}` },
    mine: { a: `import "sort"\n\n${struct("x, y int")}\n\n${helper}\n\n${start("wrong()")}` },
    latest: { a: `${struct("x int")}\n\n${start("right()")}` },
    want: { a: `import "sort"\n${struct("x, y int")}\n\n${helper}\n\n${start("right()")}` },
  },
  "a corrected struct gets the student's fields, each of them once": {
    original: { a: struct("old.Idle", "x int") },
    mine: { a: struct("old.Idle; begun bool", "x, y int // mine", "*sync.Mutex", "z struct {\n\t\ta, b int\n\t}") },
    latest: { a: struct("lesson.Idle", "x int64", "begun bool") },
    want: {
      a: struct(
        "lesson.Idle",
        "x int64",
        "begun bool",
        "",
        "y int // mine",
        "*sync.Mutex",
        "z struct {\n\t\ta, b int\n\t}",
      ),
    },
  },
  "a field follows its type to another cell": {
    original: { a: `const k = 1\n\n${struct("x int")}` },
    mine: { a: `const k = 1\n\n${struct("x int", "y int")}` },
    latest: { a: "const k = 2", b: struct("x uint") },
    want: { a: "const k = 2", b: struct("x uint", "", "y int") },
  },
  "what the course has removed stays only if the answer uses it": {
    original: { a: struct("x, used, unused int"), gone: "func f() {}\n\nfunc g() {}\n%%\nshow()" },
    mine: {
      a: struct("x, used, unused int"),
      gone: "func f() {}\n\nfunc g() {}\n%%\nshow()",
      answer: start("f(n.used)"),
    },
    latest: { a: struct("x int"), answer: start("panic(0)") },
    want: { a: struct("x int", "", "used int"), gone: "func f() {}", answer: start("f(n.used)") },
  },
  "a function gets both changes": {
    original: { a: start("first()", "wrong()", "last()") },
    mine: { a: start("first()", "n.seen = map[int]bool{}", "wrong()", "last()", "more()") },
    latest: { a: start("first()", "right()", "last()") },
    want: { a: start("first()", "n.seen = map[int]bool{}", "right()", "last()", "more()") },
  },
  "a conflict keeps the student's version, and shows the correction": {
    original: { a: start("wrong()") },
    mine: { a: start("mine()") },
    latest: { a: start("right()") },
    want: {
      a: `// The course has corrected this code to:\n${start("right()").replace(/^/gm, "// ")}\n\n${start("mine()")}`,
    },
    conflicts: ["Node.Start"],
  },
  "provided code that the student has moved is corrected where it is": {
    original: { a: `const k = 1\n\n${struct("x int")}` },
    mine: { [added]: struct("x int", "y int"), a: "const k = 1" },
    latest: { a: `const k = 1\n\n${struct("x uint")}` },
    want: { [added]: struct("x uint", "", "y int"), a: "const k = 1" },
  },
  "a changed experiment stays, and a check is replaced": {
    original: { a: "%%\nshare := 0.3\nwrong(share)" },
    mine: { a: "%%\nshare := 0.1\nwrong(share)", check: "const one = 1\n%%\nnb.Card(1)" },
    latest: { a: "%%\nshare := 0.3\nright(share)", check: "%%\nnb.Card(2)" },
    want: { a: "%%\nshare := 0.1\nright(share)", check: "const one = 1\n%%\nnb.Card(2)" },
  },
  "without the original, fields and functions stay and corrections arrive": {
    original: {},
    mine: { a: `${struct("x int", "y int")}\n\n${start("wrong()")}\n\n${helper}` },
    latest: { a: `${struct("x uint")}\n\n${start("right()")}` },
    want: { a: `${struct("x uint", "", "y int")}\n\n${start("right()")}\n\n${helper}` },
  },
  "an open bracket does not swallow the next declaration": {
    original: { a: `func f() {\n}\n\n${start("wrong()")}` },
    mine: { a: `func f() {\n\tif x {\n}\n\n${start("wrong()")}` },
    latest: { a: `func f() {\n}\n\n${start("right()")}` },
    want: { a: `func f() {\n\tif x {\n}\n\n${start("right()")}` },
  },
};

for (const [name, { original, mine, latest, want, conflicts = [] }] of Object.entries(cases))
  test(name, () => {
    const merged = merge(notebook(mine), notebook(latest), notebook(original).cells),
      sources = merged.content.cells.map((/** @type {Content} */ { id, source }) => [id, source]);
    assert.deepEqual(sources, Object.entries(want));
    assert.deepEqual(merged.conflicts, conflicts);
  });
