// Keeps the open practice quiz and the browser's record alike, so that the plain pages show the same answers.

import { checkedKey, fieldKey } from "../../components/quiz/answer.js";
import { onProgress } from "../changes.js";
import { forEachDocument } from "../lab/conflicts.js";
import { answers } from "./record.js";
import { practiceQuiz } from "./recorded.js";

/** @import { ICellModel } from "@jupyterlab/cells" */
/** @import { INotebookModel } from "@jupyterlab/notebook" */

/** @param {ICellModel} cell */
const answerOf = (cell) => ({ text: cell.sharedModel.getSource(), checked: Boolean(cell.getMetadata(checkedKey)) });

/** @type {(a: import("./record.js").Answer, b: import("./record.js").Answer) => boolean} */
const isSame = (a, b) => a.text === b.text && Boolean(a.checked) === Boolean(b.checked);

/** @param {import("../lab/conflicts.js").Context} context */
const follow = (context) => {
  const model = /** @type {INotebookModel} */ (context.model);
  const answerCells = () =>
    !context.isDisposed && context.path === practiceQuiz ? [...model.cells].filter((c) => c.getMetadata(fieldKey)) : [];
  /** What each cell showed last. Only a change of that is a new answer. */
  const shown = new Map(answerCells().map((cell) => [cell.id, answerOf(cell)]));
  const write = () => {
    for (const cell of answerCells()) {
      const answer = answerOf(cell),
        field = cell.getMetadata(fieldKey);
      if (!isSame(answer, shown.get(cell.id) ?? answer) && !isSame(answer, answers.get(field)))
        answers.change(field, answer);
      shown.set(cell.id, answer);
    }
  };
  model.contentChanged.connect(() => queueMicrotask(write));
  onProgress(() => {
    for (const cell of answerCells()) {
      const answer = answers.get(cell.getMetadata(fieldKey));
      if (!answer.changedAt || isSame(answer, answerOf(cell))) continue;
      cell.sharedModel.setSource(answer.text);
      if (answer.checked) cell.setMetadata(checkedKey, true);
      else cell.deleteMetadata(checkedKey);
    }
  });
};

/** @param {import("@jupyterlab/application").JupyterFrontEnd} app */
export const sharePracticeAnswers = (app) =>
  forEachDocument(app, (context) => {
    if (context.path === practiceQuiz) context.ready.then(() => "cells" in context.model && follow(context));
  });
