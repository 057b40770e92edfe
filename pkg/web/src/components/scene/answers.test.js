import assert from "node:assert/strict";
import { test } from "node:test";
import { orderFor } from "./answers.js";

const readers = Array.from({ length: 1200 }, (_, i) => String(i / 1200));

test("a scale keeps its order", () => {
  for (const answers of [
    ["Yes", "No"],
    ["1", "2", "3", "never"],
    ["None", "One or two", "Three or more"],
    ["too low", "exactly right", "too high"],
  ])
    for (const reader of readers.slice(0, 20)) assert.deepEqual(orderFor(reader, "Q", answers), answers);
});

test("other answers come in every order equally often, and in one order for one reader", () => {
  const answers = ["Bob", "Carol", "Both"],
    counts = Map.groupBy(readers, (reader) => orderFor(reader, "Q", answers).join());
  assert.equal(counts.size, 6);
  for (const [order, those] of counts) {
    assert.ok(Math.abs(those.length - 200) < 50, `${those.length} of 1200 readers see ${order}`);
    assert.equal(orderFor(those[0], "Q", answers.toReversed()).join(), order);
  }
});
