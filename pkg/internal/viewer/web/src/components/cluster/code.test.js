import assert from "node:assert/strict";
import test from "node:test";
import { withContinuation } from "./code.js";

test("a condition continues over the lines that end with an operator", () => {
  const lines = ["if a &&", "b ||", "c {", "d()", "e &&"].map((text) => ({ text }));
  assert.deepEqual(
    [0, 3, 4].map((first) => withContinuation(lines, first)),
    [[0, 1, 2], [3], [4]],
  );
});
