import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sceneType } from "../../outputs.js";
import { withBets } from "./bets.js";

/** @param {string} path from the repository's root */
const cellsOf = (path) =>
  JSON.parse(readFileSync(new URL(`../../../../../../../${path}`, import.meta.url), "utf8")).cells;
const betsOf = (cell) => cell.metadata?.faultline_scenes ?? {};

test("every bet on the tour of 7caf8003 survives two updates", () => {
  const mine = cellsOf("pkg/internal/course/update/testdata/tour-7caf8003.json"),
    latest = cellsOf("notebooks/00-blockchain-tour.ipynb"),
    updated = withBets(mine, latest),
    all = (cells) => Object.assign({}, ...cells.map(betsOf));
  assert.equal(Object.keys(all(mine)).length, 27);
  assert.deepEqual(all(updated), all(mine));
  assert.deepEqual(withBets(updated, latest), updated);
});

const asking = (id, question, metadata = {}) => ({
  id,
  metadata,
  outputs: [{ data: { [sceneType]: JSON.stringify({ question }) } }],
});
const betting = (question, guess) => ({ faultline_scenes: { [question]: { guess } } });
const text = { cell_type: "markdown", source: "The end." };

test("a bet follows its question, and is listed once if that has gone", () => {
  const mine = [
    asking("a", "Q", betting("Q", "x")),
    asking("b", "R", betting("R", "y")),
    { ...text, metadata: betting("R", "older") },
  ];
  const updated = withBets(mine, [asking("c", "Q"), asking("b", "S"), text]);
  assert.deepEqual(updated.map(betsOf), [
    { Q: { guess: "x" } },
    {},
    { R: { guess: "y" }, "R (2)": { guess: "older" } },
  ]);
  assert.deepEqual(betsOf(withBets(mine, updated)[2]), betsOf(updated[2]));
});

test("a cell whose outputs have been cleared still takes its bet", () => {
  const cells = withBets([asking("a", "Q", betting("Q", "x"))], [{ id: "a", outputs: [] }, text]);
  assert.deepEqual(cells.map(betsOf), [{ Q: { guess: "x" } }, {}]);
});
