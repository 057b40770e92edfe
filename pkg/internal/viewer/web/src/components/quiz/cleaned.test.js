import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fieldKey } from "./answer.js";
import { withFields } from "./verdict.js";

test("the answers of a quiz without IDs and metadata are found by their questions", () => {
  const published = JSON.parse(
    readFileSync(new URL("../../../../../../../exercises/00a-quiz.ipynb", import.meta.url), "utf8"),
  );
  const cells = published.cells.map((/** @type {Content} */ { source }) => ({ source, metadata: {} }));
  const fieldOf = (/** @type {Content} */ cell) => cell.metadata[fieldKey];
  assert.deepEqual(withFields({ cells }, published).cells.map(fieldOf), published.cells.map(fieldOf));
});
