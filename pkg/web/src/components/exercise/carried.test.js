import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { copyIn, refreshed } from "./carried.js";

const cases = JSON.parse(
  readFileSync(new URL("../../../../internal/carry/testdata/copies.json", import.meta.url), "utf8"),
);

for (const { name, old, cells, want } of cases) test(name, () => assert.deepEqual(refreshed(old, cells), want));

test("a malformed entry is no copy", () => {
  for (const entry of [undefined, "20a", { from: 1 }, { from: "../a.ipynb" }, { from: "a.ipynb", cells: [1] }])
    assert.equal(copyIn(entry), undefined);
});
