import assert from "node:assert/strict";
import { test } from "node:test";
import { isLessonDone } from "./lessons.js";

test("a bet on a question's former wording counts until the new one is taken back", () => {
  const bets = [{ question: "How few?", cell: "", former: "How many?" }];
  assert.equal(isLessonDone({ bets, record: {} }), false);
  assert.equal(isLessonDone({ bets, record: { "How many?": { guess: "4" } } }), true);
  assert.equal(
    isLessonDone({ bets, record: { "How many?": { guess: "4" }, "How few?": { isWithdrawn: true } } }),
    false,
  );
});
