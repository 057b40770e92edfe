import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { carriedKey, copyIn, loses, lostParts, refreshed, withCopies } from "./carried.js";

const cases = JSON.parse(
  readFileSync(new URL("../../../../../../lab/carry/testdata/copies.json", import.meta.url), "utf8"),
);

for (const { name, old, cells, want, needsBackup = false } of cases)
  test(name, () => {
    assert.deepEqual(refreshed(old, cells), want);
    assert.equal(loses(old, want), needsBackup);
  });

test("the latest version of a notebook gets each copy in its own cell", () => {
  const holder = (/** @type {unknown} */ copy) => ({ cell_type: "code", source: "", metadata: { [carriedKey]: copy } });
  const mine = holder({ from: "a", cells: ["mine"] }),
    other = holder({ from: "b" });
  assert.deepEqual(withCopies([mine], [other, holder({ from: "a" })]), [other, mine]);
});

test("a malformed entry is no copy", () => {
  for (const entry of [undefined, "20a", { from: 1 }, { from: "../a.ipynb" }, { from: "a.ipynb", cells: [1] }])
    assert.equal(copyIn(entry), undefined);
});

test("merged stand-ins get a cell for each copy", () => {
  const code = "type Ledger struct{ coin.StandIn }\n\ntype Node struct{ coin.Idle }",
    ledger = { from: "20a-ledger.ipynb", at: 0 },
    node = { from: "20b-full-node.ipynb", at: 1 };
  assert.deepEqual(lostParts([{ code }, { code: "" }]), [ledger, node]);
  assert.deepEqual(lostParts([{ code, copy: ledger }, { code: "" }]), [node]);
  assert.deepEqual(lostParts([{ code }, { code: "func (n *Node) Start() {}" }]), [ledger]);
});
