import assert from "node:assert/strict";
import { test } from "node:test";
import { crackBetween } from "./crack.js";

const at = (/** @type {number} */ x, /** @type {number} */ y) => ({ name: "a", x, y });
const island = (/** @type {number} */ x, /** @type {number} */ w) => ({ kind: "island", x, y: 5, w, h: 90 });

test("a crack runs through the water between the sides, and nowhere if they are mixed", () => {
  const crack = (/** @type {import("./types.js").Placed[]} */ cast, cuts = [[0, 1]]) =>
    crackBetween(cast, cuts, [10, 10]);
  assert.deepEqual(crack([at(10, 50), at(80, 50), island(0, 60), island(70, 30)]), {
    axis: 0,
    at: 65,
    from: -2,
    to: 102,
  });
  assert.deepEqual(crack([at(50, 20), at(50, 60), island(0, 100)]), { axis: 1, at: 40, from: -2, to: 102 });
  const above = { kind: "island", x: 20, y: 0, w: 60, h: 4 };
  assert.deepEqual(crack([at(30, 50), at(70, 51), above]), { axis: 0, at: 50, from: 7, to: 102 });
  assert.equal(crack([at(30, 50), at(36, 51)]), undefined);
  const middleIsCutOff = [0, 2].map((id) => [1, id]);
  assert.equal(crack([at(10, 50), at(50, 50), at(90, 50)], middleIsCutOff), undefined);
});
