import assert from "node:assert/strict";
import test from "node:test";
import { following, lessonOf, summary } from "./progress.js";

const exercise = (name, lesson, best, path = name + ".ipynb") => ({ name, lesson, best, path, points: 100 });
const inventory = {
  notebooks: [{ path: "notebooks/13-nakamoto.ipynb" }, { path: "notebooks/13.2-bitcoin.ipynb" }],
  exercises: [
    exercise("13a-chain", "13", 40),
    exercise("13b-race", "13", 0, ""),
    exercise("13d-light", "13.2", 100),
    exercise("17a-order", "17.2", 0),
  ],
};

test("an exercise belongs to the lesson that it declares", () => {
  assert.deepEqual(
    inventory.exercises.map((e) => lessonOf(inventory, e)),
    [0, 0, 1, 2].map((i) => inventory.notebooks[i]),
  );
});

test("the following exercise is neither finished nor missing, and the course wraps around", () => {
  assert.equal(following(inventory, "13a-chain").name, "17a-order");
  assert.equal(following(inventory, "17a-order").name, "13a-chain");
});

test("the summary leaves out exercises that were not handed out", () => {
  assert.equal(summary(inventory), "Whole course: 1 of 3 exercises finished; 140 of 300 points.");
});

test("the quiz belongs to the tour, and the warm-up to Start here", () => {
  const notebooks = [{ path: "notebooks/00-blockchain-tour.ipynb" }, { path: "notebooks/00-start-here.ipynb" }];
  assert.equal(lessonOf({ notebooks }, exercise("00a-quiz", "00", 0)), notebooks[0]);
  assert.equal(lessonOf({ notebooks }, exercise("00c-warm-up", "00", 0)), notebooks[1]);
});

test("points count even if the exercise's notebook has been moved away", () => {
  const exercises = [exercise("00c-warm-up", "00", 100, ""), exercise("03a-once", "03", 0)];
  assert.equal(summary({ exercises }), "Whole course: 1 of 2 exercises finished; 100 of 200 points.");
});

test("no exercise belongs to further reading", () => {
  const notebooks = [{ path: "notebooks/00-start-here.ipynb" }, { path: "notebooks/further/00-more.ipynb" }];
  assert.equal(lessonOf({ notebooks }, exercise("00c-warm-up", "00", 0)), notebooks[0]);
});
