import assert from "node:assert/strict";
import process from "node:process";
import { test } from "node:test";
import { isFree, keptInside, nearestRoom } from "./room.js";

const frame = { x: 0, y: 0, width: 340, height: 300 };

test("labels that want the same places all find room in the frame", () => {
  let state = Number(process.env.FAULTLINE_SEED ?? 1);
  const random = (/** @type {number} */ below) => (state = (state * 48271) % 2147483647) % below;
  for (let round = 0; round < 50; round++) {
    /** @type {import("./room.js").Box[]} */ const taken = [];
    for (let i = 0; i < 15; i++) {
      const home = { x: random(400) - 60, y: random(80) - 20, width: 20 + random(120), height: 18 },
        box = nearestRoom(home, taken, frame);
      assert.ok(box && isFree(box, taken), `round ${round}, label ${i}`);
      assert.deepEqual(keptInside(box, frame), box);
      taken.push(box);
    }
  }
});

test("a label moves as little as it can, and stays on the side that it has taken", () => {
  const home = { x: 100, y: 100, width: 60, height: 20 };
  assert.deepEqual(nearestRoom(home, [], frame), home);
  for (const y of [79, 121]) assert.deepEqual(nearestRoom(home, [home], frame, { ...home, y }), { ...home, y });
  assert.equal(nearestRoom(home, [frame], frame), undefined);
});
