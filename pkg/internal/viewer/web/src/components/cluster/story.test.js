import assert from "node:assert/strict";
import test from "node:test";
import { currentLine } from "./story.js";

const lines = [{}, { frame: 3 }, { frame: 7 }, { frame: 7 }];

test("the current line is the latest one that the run has reached", () => {
  assert.deepEqual(
    [0, 3, 6, 7, 9].map((frame) => currentLine(lines, frame, -1)),
    [-1, 1, 1, 3, 3],
  );
});

test("a chosen line stays current only at its own event", () => {
  assert.deepEqual(
    [6, 7, 9].map((frame) => currentLine(lines, frame, 2)),
    [1, 2, 3],
  );
});
