import assert from "node:assert/strict";
import { test } from "node:test";
import { fingerprint } from "./fingerprint.js";
import { Origins } from "./origins.js";

/** The cells are separated by ---, and the one that begins with > has the id "run". */
const cellsOf = (text) =>
  text
    .split("---")
    .map((source, i) => ({ id: source[0] === ">" ? "run" : String(i), source: source.replace(/^>/, "") }));

// Each case is a notebook in which «old|new» stands for an edit.
const changes = [
  ">%%\nprintln(«1|2»)",
  "func f() int { return «1|2» }---func g() int { return f() }--->%%\nprintln(g())",
  "const f = 1---«const f = 2|»--->%%\nprintln(f)",
  ">%%\nprintln(f)---«|const f = 2»",
  "type T int---func (t *T) String() string { return «`a`|`b`» }--->%%\nprintln(T(1))",
  "type T[K any] int--->%%\nT[int](1).M()---func (T[K]) M() { «a|b»() }",
  "var (\n\ta, b = 1,\n\t\t«2|3»\n)--->%%\nprintln(b)",
  "const (\n\t«|z\n»a = iota\n\tb\n)--->%%\nprintln(b)",
  'import "«text|html»/template"--->%%\ntemplate.New("")',
  "var n int---func init() { n = «1|2» }--->%%\nprintln(n)",
  "var c Clock---var first = c.Add(«1|2»)--->%%\nprintln(c.now)",
  "const f = 1---«|%rm f»--->%%\nprintln(f)",
  ">!curl http://«a|b»",
  '>%%\nprintln("a // «b|c»")',
  "type T int\nvar xs = []T{«1|2»}--->%%\nf(xs...)",
];
const keeps = [
  "var unused = make([]int, «1|2»)--->%%\nprintln()",
  "var x = f(«1|2»)---var x = 3--->%%\nprintln(x)",
  ">%%\nprintln(1)«| // why\n»",
  "func f() int {«|\n» return 1«|\n»}--->%%\nprintln(f())",
  "func f() {}\nfunc g() { «a|b»() }--->%%\nf()",
  "func f() {}«\n|---»func g() {}--->%%\nf(); g()",
  "const f = «1|2»---const f = 3--->%%\nprintln(f)---const f = «4|5»",
  "%%\nx := «1|2»--->%%\nx := 3",
  "var (\n\ta = «1|2»\n\tb = 3\n)--->%%\nprintln(b, t.a)",
  "type T int--->%%\nprintln(T(1))---«|func (T) String() string»",
  'import (\n\t"fmt"«|\n\t"os"»\n)--->%%\nfmt.Println()',
];

test("a fingerprint changes with the code that the cell uses, and with nothing else", () => {
  for (const text of [...changes, ...keeps]) {
    const [before, after] = ["$1", "$2"].map((side) =>
      fingerprint(cellsOf(text.replace(/«([^|]*)\|([^»]*)»/g, side)), "run", false),
    );
    assert.equal(before !== after, changes.includes(text), text);
  }
});

test("unfinished code has a fingerprint", () => {
  const text = 'import (\n\tm "a/b"\n)\nfunc (t *T) M() { f(`x`) }\nvar a, b = 1, 2;\n%%\nT{}.M()';
  const all = Array.from(text, (_, i) => fingerprint(cellsOf(`>${text.slice(0, i + 1)}`), "run", true));
  assert.ok(new Set(all).size > 20);
});

test("a mark survives a reload, and goes when the edit is undone or the cell is run", () => {
  const [original, edited] = [1, 2].map((n) => cellsOf(`const n = ${n}--->%%\nprintln(n)`));
  const cell = { id: "run", count: 4, hasFailed: false };
  const origins = new Origins();
  assert.equal(origins.mark(original, cell), undefined);
  const saved = origins.mark(edited, cell);
  assert.ok(saved);
  const reloaded = new Origins();
  assert.deepEqual(reloaded.mark(edited, { ...cell, saved }), saved);
  assert.equal(reloaded.mark(original, { ...cell, saved }), undefined);
  reloaded.run(edited, "run");
  assert.equal(reloaded.mark(edited, { ...cell, saved }), undefined);
  assert.equal(new Origins().mark(edited, { ...cell, saved, count: 9 }), undefined, "another front end has run it");
});
