import assert from "node:assert/strict";
import test from "node:test";
import { sceneType } from "../../outputs.js";
import { withSceneInPlace } from "./arrange.js";

const special = { S: { question: "Q" }, T: { question: "R" }, B: { question: "Q", bet: {} } };
const outputsOf = (letters) =>
  [...letters].map((l) => ({ data: special[l] ? { [sceneType]: special[l] } : { "text/plain": l } }));

test("a scene keeps its position when outputs come and go before it", () => {
  for (const [shown, next, want] of [
    ["aS", "aS", "aS"],
    ["aS", "abcSz", "aSbcz"],
    ["abcS", "aSz", "a__Sz"],
    ["aSbc", "abS", "aSb"],
    ["aS", "abT", undefined],
    ["aB", "abB", undefined],
    ["a", "ab", undefined],
  ]) {
    const bundles = outputsOf(shown).map(({ data }) => data),
      arranged = withSceneInPlace(bundles, outputsOf(next));
    assert.equal(arranged?.map(({ data }) => (data[sceneType] ? "S" : data["text/plain"] || "_")).join(""), want);
  }
});
