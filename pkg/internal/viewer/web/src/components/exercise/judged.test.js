import assert from "node:assert/strict";
import test from "node:test";
import { gradeAsShown, judgedText } from "./judged.js";

const code = (source, metadata = {}) => ({ cell_type: "code", source, metadata });
const copiesOf = (state) => ({ shown: () => state.page, stored: async () => state.file });

test("only what the grader reads tells two notebooks apart", () => {
  const text = judgedText([code("a\nb")]);
  assert.equal(judgedText([{ ...code(["a\r\n", "b"], { trusted: true }), outputs: [{}] }, code("")]), text);
  assert.equal(judgedText([code("a\nb", { nbgrader: { grade: true } })]), text);
  assert.notEqual(judgedText([{ ...code("a\nb"), cell_type: "raw" }]), text);
});

test("a file that differs from the page, or is damaged, is not graded", async () => {
  for (const file of [[code("solved")], undefined]) {
    const copies = copiesOf({ page: [code("stub")], file });
    await assert.rejects(gradeAsShown(copies, assert.fail), /differs from this page/);
  }
});

test("a change during the grading is noticed", async () => {
  const gradeWhile = (change) => {
    const state = { page: [code("stub")], file: [code("stub")] };
    return gradeAsShown(copiesOf(state), async () => Object.assign(state, change) && "card");
  };
  assert.deepEqual(await gradeWhile({}), { outputs: "card", isOutdated: false });
  assert.deepEqual(await gradeWhile({ page: [code("new")] }), { outputs: "card", isOutdated: true });
  await assert.rejects(gradeWhile({ file: [code("solved")] }), /changed while/);
});
