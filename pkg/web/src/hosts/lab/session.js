// Makes a cell wait for its notebook's session. Until that has started, JupyterLab would
// clear the cell's outputs and run nothing, or ask the reader to select a kernel.

import { CodeCell } from "@jupyterlab/cells";
import { exerciseOf } from "./cells.js";
import { kernelName } from "./course.js";

/** @import { NotebookPanel } from "@jupyterlab/notebook" */

/** @type {WeakMap<NotebookPanel["sessionContext"], Promise<void>>} */
const starting = new WeakMap();

const { execute } = CodeCell;
CodeCell.execute = async (cell, sessionContext, metadata) => {
  if (starting.has(sessionContext)) await starting.get(sessionContext);
  return execute(cell, sessionContext, metadata);
};

/** @type {(context: NotebookPanel["context"]) => boolean} It reads the text, because tools remove metadata. */
const isGoNotebook = (context) =>
  Boolean(exerciseOf({ context })) ||
  context.model.sharedModel.cells.some((cell) => cell.cell_type === "code" && /^%%$/m.test(cell.getSource()));

/** @param {NotebookPanel["context"]} context */
const initialize = async (context) => {
  await context.ready;
  if (context.isDisposed) return;
  const { model, sessionContext } = context,
    { kernelPreference, specsManager } = sessionContext;
  const name = model.defaultKernelName || kernelPreference.name;
  sessionContext.kernelPreference = {
    ...kernelPreference,
    name: !name && isGoNotebook(context) ? kernelName(specsManager) : name,
    language: model.defaultKernelLanguage,
  };
  await sessionContext.initialize(); // JupyterLab's own call shares the result, and asks for a kernel if none fits.
};

/** @param {NotebookPanel} panel is a new view of a notebook */
export const startSession = ({ context, sessionContext }) => {
  if (context.isReady || starting.has(sessionContext)) return;
  // Otherwise, running a cell would try to start a second kernel.
  Object.defineProperty(sessionContext, "hasNoKernel", { value: false, configurable: true });
  const finish = () => {
    Reflect.deleteProperty(sessionContext, "hasNoKernel");
    starting.delete(sessionContext);
  };
  starting.set(sessionContext, initialize(context).finally(finish));
};
