import assert from "node:assert/strict";
import test from "node:test";
import cases from "../../../../../../cli/testdata/progress.json" with { type: "json" };
import { hintsTaken, mergeHints, nextExercise, nextHints, pointsOf, withVerdict } from "./progress.js";

const checkHints = { loss: "about loss", crash: "about crash" };

for (const { name, hints, steps } of cases.hints) {
  test(name, () => {
    let asked = { hints: 0 };
    for (const want of steps) {
      const stuck = { check: want.check ?? "", pointer: want.pointer ?? "", passed: [] };
      const ask = () => nextHints({ name: "99z", hints, checkHints }, asked, stuck, want.again ?? false);
      if (want.error) {
        assert.throws(ask, new RegExp(want.error));
        continue;
      }
      const [got, next] = ask();
      asked = next;
      assert.deepEqual(got.hints, hints.slice(0, want.given));
      assert.deepEqual(
        got.step,
        want.step && { check: want.step, hint: want.hint ?? checkHints[want.step], new: want.new ?? false },
      );
    }
  });
}

for (const { name, stored = { hints: 0 }, steps, taken } of cases.own) {
  test(name, () => {
    const laterHints = { loss: ["idea", "recipe"] };
    const exercise = { checks: ["loss", "crash", "constructor"], hints: ["one", "two"], checkHints, laterHints };
    let asked = stored;
    for (const { check = "", pointer = "", passed = [], again = false, ...want } of steps) {
      const ask = () => nextHints(exercise, asked, { check, pointer, passed, isSolved: want.solved }, again);
      if (want.error) {
        assert.throws(ask, new RegExp(want.error));
        continue;
      }
      const [got, next] = ask();
      asked = next;
      assert.deepEqual(got.hints, want.hints ?? []);
      assert.deepEqual(
        (got.earlier ?? []).flatMap(({ hints }) => hints),
        want.earlier ?? [],
      );
      assert.equal(got.step?.new ? got.step.hint : undefined, want.new);
      assert.deepEqual([got.revisited, got.unseen ?? 0], [want.revisited, want.unseen ?? 0]);
      assert.deepEqual([got.passed, got.ungraded], [want.done, want.ungraded]);
      if ("preceding" in want) assert.equal(got.preceding, want.preceding);
    }
    assert.equal(hintsTaken(asked), taken);
    assert.equal(hintsTaken(mergeHints({ hints: 0 }, asked)), taken);
  });
}

test("a verdict of the present text overrules older cards", () => {
  const checks = ["loss", "crash"];
  const ask = (cards, passed) => {
    const stuck = withVerdict({ check: "", pointer: "", passed: [], ...cards }, checks, passed);
    const [given] = nextHints({ checks, hints: [], checkHints, laterHints: {} }, { hints: 0 }, stuck, false);
    return given.passed ?? given.check;
  };
  assert.equal(ask({ passed: checks }, ["loss"]), "crash");
  assert.equal(ask({ check: "crash" }, []), "crash");
  assert.equal(ask({ check: "loss" }, checks), true);
  assert.equal(ask({ check: "loss", isFresh: true }, checks), "loss");
});

test("loaded work adds its hints to those in the browser", () => {
  const merged = mergeHints({ hints: 2, step: "calm" }, { hints: 1, checks: { calm: 0, loss: 3, crash: "x" } });
  assert.deepEqual([merged.hints, merged.checks], [2, { calm: 1, loss: 3 }]);
});

test("the next exercise is the one that the faultline command chooses", () => {
  for (const { exercises, want } of cases.next) assert.equal(nextExercise(exercises), want, JSON.stringify(exercises));
});

test("a stored share gives the points back, and never rounds up to all of them", () => {
  for (let most = 1; most <= 200; most++) {
    for (let score = 0; score <= most; score++) assert.equal(pointsOf(score / most, most), score);
  }
  assert.equal(pointsOf(0.99, 20), 19);
});
