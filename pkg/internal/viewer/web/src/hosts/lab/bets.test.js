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

test("a bet follows its question, unless the answers have changed", () => {
  const asking = (id, question, answers, metadata = {}) => ({
    id,
    metadata,
    outputs: [{ data: { [sceneType]: JSON.stringify({ question, answers }) } }],
  });
  const text = { cell_type: "markdown", source: "The end." };
  const mine = [
    asking("a", "Q", ["x", "y"], { faultline_scenes: { Q: { guess: "x" } } }),
    asking("b", "R", ["x", "y"], { faultline_scenes: { R: { guess: "y" } } }),
    { ...text, metadata: { faultline_scenes: { R: { guess: "older" } } } },
  ];
  assert.deepEqual(withBets(mine, [asking("c", "Q", ["x", "y"]), asking("b", "R", ["v", "w"]), text]).map(betsOf), [
    { Q: { guess: "x" } },
    {},
    { R: { guess: "y" }, "R (2)": { guess: "older" } },
  ]);
});
