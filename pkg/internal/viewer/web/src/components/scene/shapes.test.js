import assert from "node:assert/strict";
import { test } from "node:test";
import { heapPlaces } from "./shapes.js";

test("each slip of a heap has its own place, and lies on the ground or on two others", () => {
  for (let count = 0; count <= 36; count++) {
    const places = heapPlaces(count),
      taken = new Set(places.map(({ row, column }) => `${row} ${column}`));
    assert.equal(taken.size, count);
    for (const { row, column } of places.filter(({ row }) => row > 0))
      assert.ok(taken.has(`${row - 1} ${column - 0.5}`) && taken.has(`${row - 1} ${column + 0.5}`));
  }
});
