import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { answerIn, isRight, read } from "./answer.js";
import { questionsOf } from "./verdict.js";

/** @param {string} path from the repository's root */
const load = (path) => JSON.parse(readFileSync(new URL(`../../../../../../../${path}`, import.meta.url), "utf8"));

for (const release of ["d25d40fa", "7caf8003"])
  test(`a practice quiz of ${release} is graded as that release graded it`, () => {
    const old = `pkg/internal/course/quiz/testdata/${release}/00a-quiz`,
      mine = load(`${old}.ipynb.json`),
      published = load("exercises/00a-quiz.ipynb");
    const passed = questionsOf(mine, published).map((field) => {
      const { value } = read(answerIn([mine.cells[2 * field.number].source].flat().join("")), field);
      return Boolean(value !== undefined && field.key && isRight(value, field.key));
    });
    assert.deepEqual(
      passed,
      load(`${old}.checks.json`).map((/** @type {Content} */ check) => check.passed),
    );
    assert.equal(questionsOf(published, published)[7].question, "work");
  });
