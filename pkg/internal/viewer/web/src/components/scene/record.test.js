import assert from "node:assert/strict";
import test from "node:test";
import { isPlaced, mergeBet, timeAfter, withdrawn } from "./record.js";

const plain = (bet) => JSON.parse(JSON.stringify({ ...bet, goals: [...(bet.goals ?? [])].sort() }));

/** Guesses and skips of several times, each also withdrawn, and those of releases that stored no times. */
const bets = [undefined, 1, 3, 5].flatMap((placedAt) =>
  [undefined, `guess ${placedAt}`].flatMap((guess) => {
    const bet = { guess, placedAt, goals: [`goal ${placedAt}`] };
    return [bet, { ...bet, isWithdrawn: true, changedAt: placedAt && placedAt + 3 }];
  }),
);

test("the order of merges does not matter", () => {
  for (const a of bets) {
    assert.deepEqual(plain(mergeBet(a, a)), plain(a));
    for (const b of bets) {
      assert.deepEqual(plain(mergeBet(a, b)), plain(mergeBet(b, a)));
      for (const c of bets) assert.deepEqual(plain(mergeBet(mergeBet(a, b), c)), plain(mergeBet(a, mergeBet(b, c))));
    }
  }
});

test("a skip never replaces a guess, and no goal is lost", () => {
  for (const a of bets)
    for (const b of bets) {
      const merged = mergeBet(a, b);
      assert.equal(merged.guess !== undefined, a.guess !== undefined || b.guess !== undefined);
      assert.deepEqual(new Set(merged.goals), new Set([...a.goals, ...b.goals]));
    }
});

test("a bet can be taken back and placed again, even after one from a clock that is ahead", () => {
  const first = { guess: "x", placedAt: Date.now() + 1e9 },
    open = mergeBet(first, withdrawn(first)),
    second = mergeBet(open, { guess: "y", placedAt: timeAfter(open) });
  assert.ok(!isPlaced(open) && !isPlaced(mergeBet(open, first)));
  assert.ok(isPlaced(second));
  assert.equal(mergeBet(second, first).guess, "y");
});
