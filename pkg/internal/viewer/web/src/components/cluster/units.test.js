import assert from "node:assert/strict";
import { test } from "node:test";
import { duration, moment } from "./units.js";

test("a clock has natural units, and keeps its decimal places", () => {
  assert.equal(moment(0, 3), "0.000 s");
  assert.equal(moment(455e6, 3), "0.455 s");
  assert.equal(moment(59.96e9, 1), "1 min 0.0 s");
  assert.equal(moment(3605e9, 1), "1 h 0 min 5.0 s");
  assert.equal(moment(6841.7e9, 1), "1 h 54 min 1.7 s");
});

test("a tick is exact, and has no part that is zero", () => {
  const ticks = [0, 20e3, 450e6, 1.25e9, 90e9, 7200e9, 93600e9];
  assert.deepEqual(
    ticks.map((time) => moment(time)),
    ["0 s", "20 µs", "450 ms", "1.25 s", "1 min 30 s", "2 h", "1 d 2 h"],
  );
});

test("a long duration is counted in days", () => assert.equal(duration(100 * 86400e9), "100 d"));
