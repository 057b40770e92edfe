import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutRepeatedStubs } from "./stubs.js";

/** @type {(id: string, source: string) => import("./stubs.js").Cell} */
const answer = (id, source) => ({ id, cell_type: "code", source, metadata: { nbgrader: { solution: true } } });

test("a stub that has moved to a new cell does not replace the student's function", () => {
  const mine = [answer("both", "func (n *Node) take() { n.x++ }\n\nfunc (n *Node) hold() { n.x-- }")],
    moved = answer("hold", 'func (n *Node) hold() {\n\tpanic("not implemented")\n}'),
    added = answer("load", 'func (n *Node) load() {\n\tpanic("not implemented")\n}');
  assert.deepEqual(withoutRepeatedStubs([...mine, moved, added], mine), [...mine, added]);
});
