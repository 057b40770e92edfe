// Connects notebooks with the browser's record. A notebook has a copy of its bets or practice answers,
// so that they go along when it is downloaded.

import { answerIn, checkedKey, fieldKey } from "../../components/quiz/answer.js";
import { betsIn, withRecord } from "../lab/bets.js";
import { notebookOf, originalPath, sourceOf } from "../lab/documents.js";
import { pageNameOf } from "./plainpage.js";
import { answers, betsOn, store, storedUnder } from "./record.js";
import { root } from "./root.js";

/** @import { Body, Document } from "../lab/documents.js" */

export const practiceQuiz = "exercises/00a-quiz.ipynb";

/** @param {string} path of any notebook. Only a lesson has bets in the record. */
export const betsOf = (path) => {
  const page = pageNameOf(path);
  return page ? betsOn(page) : undefined;
};

/** @type {(file: Body) => Content[]} */
const answerCells = (file) =>
  (file.path === practiceQuiz &&
    notebookOf(file)?.cells.filter((/** @type {Content} */ c) => c.metadata?.[fieldKey])) ||
  [];

/** Adds the bets of a lesson, or of a backup of one, to the record. @param {Body} file */
export const takeInBets = (file) => {
  const bets = betsOf(originalPath(file.path));
  for (const [question, bet] of betsIn((bets && notebookOf(file)?.cells) ?? [])) bets?.takeIn(question, bet);
};

/** Adds the work in a notebook that has been written without this browser's record. @param {Document} file */
export const takeIn = (file) => {
  takeInBets(file);
  const changedAt = Date.parse(file.last_modified);
  for (const cell of answerCells(file)) {
    const answer = { text: sourceOf(cell), checked: Boolean(cell.metadata[checkedKey]), changedAt };
    if (answerIn(answer.text)) answers.takeIn(cell.metadata[fieldKey], answer);
  }
};

/**
 * Takes in what the lab had stored before this browser had a record. It does so only once.
 * @param {{paths(): Promise<string[]>, current(path: string): Promise<Document | null>}} files
 */
export const takeInStored = async (files) => {
  const key = `faultline-record ${root.pathname} `;
  if (storedUnder(key).length > 0) return;
  for (const path of await files.paths()) {
    const file = await files.current(path);
    if (file) takeIn(file);
  }
  store(key, "complete");
};

/** Erases the answers of a notebook from the record, if it is the practice quiz. @param {Body} file */
export const clearAnswers = (file) => {
  for (const cell of answerCells(file))
    answers.change(cell.metadata[fieldKey], { text: sourceOf(cell), checked: false });
};

/** @type {(cell: Content) => Content} */
const withAnswer = (cell) => {
  const answer = cell.metadata?.[fieldKey] && answers.get(cell.metadata[fieldKey]);
  if (!answer || (!answer.changedAt && !answerIn(answer.text))) return cell;
  const metadata = { ...cell.metadata, [checkedKey]: true };
  if (!answer.checked) delete metadata[checkedKey];
  return { ...cell, source: answer.text, metadata };
};

/**
 * Returns a file with the bets and answers that the record has for it.
 * @type {<F extends Body>(file: F) => F}
 */
export const recorded = (file) => {
  const bets = betsOf(file.path),
    notebook = (bets || file.path === practiceQuiz) && file.format === "json" && notebookOf(file);
  if (!notebook) return file;
  const cells = bets ? withRecord(bets.all(), notebook.cells) : notebook.cells.map(withAnswer);
  return { ...file, content: { ...notebook, cells } };
};
