import assert from "node:assert/strict";
import test from "node:test";
import cases from "../../../../../course/quiz/testdata/answers.json" with { type: "json" };
import { answerIn, read } from "./answer.js";

test("answers are read as Go reads them", () => {
  assert.ok(cases.length > 0);
  for (const c of cases) {
    const { value, problem } = read(answerIn(c.source), c);
    if (c.problem) assert.ok(problem?.includes(c.problem), `${c.source}: ${problem}`);
    else assert.equal(value, c.value, c.source);
  }
});
