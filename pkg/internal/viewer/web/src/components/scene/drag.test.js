import assert from "node:assert/strict";
import test from "node:test";
import { reordered } from "./drag.js";

test("a dragged block takes its new place, and stops at the ends of its row", () => {
  assert.equal(reordered("ABC", 0, 1), "BAC");
  assert.equal(reordered("ABC", 2, 0), "CAB");
  assert.equal(reordered("ABC", 1, 9), "ACB");
  assert.equal(reordered("ABC", 1, -3), "BAC");
});
