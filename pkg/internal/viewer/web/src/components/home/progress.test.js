import assert from "node:assert/strict";
import test from "node:test";
import { betsText, cellToContinue, isLessonDone } from "./lessons.js";
import paths from "./paths.json" with { type: "json" };
import {
  following,
  hasCompletedShortPath,
  lessonOf,
  pointsText,
  shortPath,
  standing,
  stepAfter,
  summary,
} from "./progress.js";

const exercise = (name, lesson, best, path = name + ".ipynb") => ({
  name,
  lesson,
  best,
  present: best,
  path,
  points: 100,
});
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

/** Returns the short path and 03a. The steps whose paths match are done, and those that match missing are left out. */
const course = (done, missing = /^$/) => {
  const all = [...paths.short.steps, "exercises/03a-once.ipynb"].filter((path) => !missing.test(path));
  return {
    notebooks: all
      .filter((path) => path.startsWith("notebooks/"))
      .map((path) => ({
        path,
        title: path.slice(10, 12),
        bets: [{ question: "Q" }],
        record: done.test(path) ? { Q: {} } : {},
      })),
    exercises: all
      .filter((path) => path.startsWith("exercises/"))
      .map((path) => exercise(path.match(/\/(.*)\./)[1], "", done.test(path) ? 100 : 0, path)),
  };
};

test("the summary counts the short path until another exercise earns points", () => {
  assert.equal(summary(course(/00c/)), "Short path: 1 of 3 exercises finished; 100 of 300 points.");
  assert.match(summary(course(/00c|03a/)), /^Whole course: 2 of 4/);
  assert.match(summary(course(/00c/, /18a/)), /^Whole course: 1 of 3/);
});

test("the step after an exercise is unfinished, and the path wraps around", () => {
  assert.match(stepAfter(course(/00c/), "00c-warm-up").path, /\/01-/);
  assert.match(stepAfter(course(/02a|03-/), "02a-failure-detector").path, /\/04-/);
  assert.match(stepAfter(course(/\/00|18a/), "18a-questions").path, /\/01-/);
});

test("the short path is complete when all the steps that the class has are done", () => {
  assert.ok(hasCompletedShortPath(course(/./)));
  assert.ok(hasCompletedShortPath(course(/./, /02a/)));
  assert.ok(!hasCompletedShortPath(course(/^(?!.*06-cap)/)));
  assert.ok(!hasCompletedShortPath(course(/./, /18a/)));
  assert.ok(!hasCompletedShortPath(course(/./, /notebooks/)));
});

test("the tour is optional for a reader who has begun a later step", () => {
  const next = (inventory) => shortPath(inventory).find((step) => !step.isDone).path;
  assert.match(next(course(/^$/)), /tour/);
  assert.match(next(course(/06-cap/)), /start-here/);
  assert.match(next(course(/start-here|00c/)), /\/01-/);
  const halfway = course(/^$/);
  Object.assign(halfway.notebooks[1], { bets: [{ question: "Q" }, { question: "R" }], record: { Q: {} } });
  assert.match(next(halfway), /start-here/);
  assert.match(standing(course(/start-here/)), /1 of the 16 steps/);
  assert.equal(stepAfter(course(/^(?!.*tour)/), "18a-questions"), undefined);
  assert.ok(hasCompletedShortPath(course(/^(?!.*tour)/)));
});

test("the standing names what is missing", () => {
  assert.equal(standing(course(/^$/)), "");
  assert.match(standing(course(/^(?!.*06-cap)/)), /16 of the 17 steps .* Still to do: “06”\.$/);
  assert.match(standing(course(/\/00|02a/)), /Still to do: “01”, “02”, “03” and 10 more\.$/);
});

test("a lesson is done when all its published bets are placed", () => {
  const bets = [
    { question: "A", cell: "" },
    { question: "B", cell: "after-a" },
  ];
  const lesson = (record) => ({ bets, record });
  assert.ok(isLessonDone(lesson({ A: { guess: "x" }, B: { goals: [] } })), "skipping a bet counts");
  for (const B of [undefined, null, { guess: "x", isWithdrawn: true }]) {
    const begun = lesson({ A: { guess: "x" }, B, "No longer asked": { guess: "x" } });
    assert.deepEqual([isLessonDone(begun), betsText(begun), cellToContinue(begun)], [false, "1 of 2 bets", "after-a"]);
  }
  assert.ok(!isLessonDone(lesson({ B: { guess: "x" } })), "the last bet alone is not enough");
  assert.ok(!isLessonDone({ bets: [], record: {} }));
});

test("the listed points are those of the notebook as it is", () => {
  const solved = exercise("02a-detector", "02", 100);
  assert.equal(pointsText(solved), "100 of 100 ✓");
  assert.equal(pointsText({ ...solved, present: 40 }), "40 of 100; best so far: 100");
  assert.equal(
    pointsText({ ...solved, present: undefined }),
    "no verdict is recorded for this version; best so far: 100",
  );
  assert.equal(pointsText({ ...solved, best: 0, present: undefined }), "0 of 100");
  assert.match(
    summary({ exercises: [{ ...solved, present: 0 }] }),
    /In 1 exercise, the notebook as it is now may earn less/,
  );
});

test("no exercise belongs to a copy of its lesson", () => {
  const notebooks = [{ path: "notebooks/04-clock-Copy1.ipynb", isOwn: true }, { path: "notebooks/04-clock.ipynb" }];
  assert.equal(lessonOf({ notebooks }, exercise("04a-sync", "04", 0)), notebooks[1]);
});
