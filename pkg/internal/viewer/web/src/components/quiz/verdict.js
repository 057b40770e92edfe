// Verdict and Start over for a quiz in the web version, which has no faultline command.
// The functions work on notebooks in their file format. They mirror pkg/internal/course/quiz/mark.go.

import { html } from "../../dom.js";
import { verdictType } from "../../outputs.js";
import { answerIn, blankAnswer, checkedKey, fieldKey, isRight, read } from "./answer.js";
import { retiredQuizzes } from "./retired.js";

/** @import { Bundle, Verdict } from "../../host.js" */
/** @typedef {import("./answer.js").Field} Field */

/** @param {Content} cell */
const textOf = (cell) => [cell?.source].flat().join("").trim();

/** @param {Content} cell */
const isAnswerCell = (cell) => Boolean(cell.metadata?.[fieldKey]) || /^[\s*]*your answer/i.test(textOf(cell));

/**
 * Returns a copy of the practice quiz in which the answer below each published question has its ID
 * and metadata again, if a tool has removed them.
 * @type {(mine: Content, published: Content) => Content}
 */
export const withFields = (mine, published) => {
  const texts = published.cells.map(textOf);
  const cells = mine.cells.map((/** @type {Content} */ cell, /** @type {number} */ i) => {
    const original = published.cells[texts.indexOf(textOf(mine.cells[i - 1])) + 1];
    const isItsAnswer = original?.metadata?.[fieldKey] && (isAnswerCell(cell) || cell.id === original.id);
    return isItsAnswer ? { ...cell, id: original.id, metadata: { ...original.metadata, ...cell.metadata } } : cell;
  });
  return { ...mine, cells };
};

/** @type {(notebook: Content) => {field: Field, answer: string}[]} */
const answersIn = (notebook) =>
  notebook.cells
    .filter((/** @type {Content} */ cell) => cell.metadata?.[fieldKey])
    .map((/** @type {Content} */ cell) => ({
      field: cell.metadata[fieldKey],
      answer: answerIn(textOf(cell)),
    }));

/** @type {(field: Field, cells: ReturnType<typeof answersIn>) => {correct?: boolean, message: string}} */
const mark = (field, cells) => {
  const [first, ...others] = cells.filter((cell) => cell.field.question === field.question && cell.answer);
  if (!first) return { message: "There is no answer yet." };
  const { value, problem } = read(first.answer, field),
    other = others.find(({ answer }) => answer !== first.answer);
  const why = other
    ? `another cell answers the same question with “${other.answer}”: keep one of them`
    : first.field.version !== field.version
      ? "it answers another version of this question: get the current one with Start over"
      : problem;
  if (why || value === undefined || !field.key) return { message: `“${first.answer}” does not count, because ${why}.` };
  const correct = isRight(value, field.key);
  return { correct, message: `“${first.answer}” is ${correct ? "right" : "not right"}.` };
};

/**
 * Returns the questions that a copy of the practice quiz answers: the published ones, or the retired ones.
 * @type {(mine: Content, published: Content) => Field[]}
 */
export const questionsOf = (mine, published) => {
  const own = new Map(answersIn(mine).map(({ field }) => [field.version, field]));
  const retired = retiredQuizzes.find((fields) => fields.some(({ version }) => own.has(version)));
  return retired
    ? retired.map((field) => ({ ...own.get(field.version), ...field }))
    : answersIn(published).map(({ field }) => field);
};

/**
 * Grades the practice quiz. The key and the points come from the site, never from the student's copy.
 * @type {(mine: Content, published: Content, exercise: {name: string, points: number}) => Bundle}
 */
export const grade = (mine, published, { name, points }) => {
  const cells = answersIn(withFields(mine, published)),
    questions = questionsOf(mine, published);
  if (cells.length === 0)
    throw new Error("This notebook has none of the quiz's current questions. Press Start over to get them.");
  const upTo = (/** @type {number} */ count) => Math.floor((count * points) / questions.length); // as Exercise.Worth divides them
  /** @type {Verdict["checks"]} */
  const checks = [];
  let score = 0;
  const rows = questions.map((field, i) => {
    const { correct, message } = mark(field, cells),
      worth = upTo(i + 1) - upTo(i);
    score += correct ? worth : 0;
    checks.push({ name: field.question, points: worth, passed: Boolean(correct) });
    const texts = [correct ? "✓" : "✗", `Question ${field.number}`, `${correct ? worth : 0} / ${worth}`, message];
    return html(
      "tr",
      { class: correct ? "faultline-passed" : "faultline-failed" },
      ...texts.map((text) => html("td", {}, text)),
    );
  });
  const heading = html("h2", {}, `${name}: ${score === points ? "all" : `${score} of`} ${points} points`);
  return {
    [verdictType]: { checks },
    "text/html": html(
      "div",
      { class: "faultline-quiz-verdict" },
      heading,
      html("table", {}, html("tbody", {}, ...rows)),
    ).outerHTML,
  };
};

/**
 * Says which answers a graded quiz still lacks.
 * @param {Content} mine
 */
export const completeness = (mine) => {
  const open = answersIn(mine)
    .filter(({ field, answer }) => read(answer, field).problem)
    .map(({ field }) => field.number);
  for (const [i, cell] of mine.cells.filter(isAnswerCell).entries())
    if (!cell.metadata?.[fieldKey] && !answerIn(textOf(cell))) open.push(i + 1);
  const state =
    open.length > 0
      ? `These questions have no readable answer yet: ${open.join(", ")}.`
      : "Every question has an answer.";
  return html("div", {}, html("h2", {}, state), html("p", {}, "Only your instructor can grade this quiz.")).outerHTML;
};

/**
 * Returns a copy of a quiz without the student's answers.
 * @param {Content} mine
 */
export const cleared = (mine) => ({
  ...mine,
  cells: mine.cells.map((/** @type {Content} */ cell) =>
    isAnswerCell(cell) ? { ...cell, source: blankAnswer, metadata: { ...cell.metadata, [checkedKey]: false } } : cell,
  ),
});
