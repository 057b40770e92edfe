import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sceneType, textOf } from "../../outputs.js";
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

test("in the tour, no position of an answer wins much more often than chance", () => {
  const { cells } = JSON.parse(
    readFileSync(new URL("../../../../../../../notebooks/00-blockchain-tour.ipynb", import.meta.url), "utf8"),
  );
  const bets = cells
    .flatMap(({ outputs = [] }) => outputs.filter(({ data }) => data?.[sceneType]))
    .map(({ data }) => JSON.parse(textOf(data[sceneType])))
    .filter(({ answers }) => answers);
  assert.ok(bets.length >= 10);
  const chance = bets.reduce((sum, { answers }) => sum + 1 / answers.length, 0);
  for (const position of [0, 1, -2, -1]) {
    const winsOf = (reader) =>
      bets.filter(
        ({ question, answers, recording }) =>
          orderFor(reader, question, answers).at(position) === recording.scene.outcome.answer,
      ).length;
    const wins = readers.reduce((sum, reader) => sum + winsOf(reader), 0) / readers.length;
    assert.ok(wins <= chance + 1, `position ${position} wins ${wins} bets, and chance wins ${chance}`);
  }
});
