import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { recognise } from "./recognise.js";

const cases = JSON.parse(
  readFileSync(new URL("../../../../../../lab/notebook/testdata/notebooks.json", import.meta.url), "utf8"),
);

for (const { name, sources, want } of cases) test(name, () => assert.equal(recognise(sources, "mine.ipynb"), want));

test("the file's name stands in for a deleted title", () => {
  assert.equal(recognise(["%%\nnb.Card(clock.Check(f))"], "exercises/04b-clock.ipynb"), "04b");
});
