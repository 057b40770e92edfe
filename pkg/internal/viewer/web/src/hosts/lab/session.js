// Makes a cell wait for its notebook's session. Until that has started, JupyterLab would
// clear the cell's outputs and run nothing, or ask the reader to select a kernel. Also chooses the kernel.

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

/**
 * Reports whether code uses a package of the lessons that it neither imports nor declares, which GoNB cannot compile.
 * @param {string} code
 */
const usesOurPackages = (code) =>
  ["sim", "nb", "lesson"].some(
    (name) => new RegExp(`(^|[^.\\w])${name}\\.[A-Z]`).test(code) && !new RegExp(`\\b${name}\\b(?!\\.)`).test(code),
  );

/**
 * Returns the name of the kernel that a notebook needs. It reads the text, because tools remove
 * metadata, and because the course's notebooks name the same kernel as those for an unmodified GoNB.
 * @param {NotebookPanel["context"]} context
 */
const kernelFor = (context) => {
  const { model, sessionContext } = context;
  const name = model.defaultKernelName || sessionContext.kernelPreference.name;
  if (name && name !== "gonb" && name !== "faultline") return name;
  const cells = model.sharedModel.cells.filter((cell) => cell.cell_type === "code");
  const code = cells.map((cell) => cell.getSource()).join("\n");
  if (name === "faultline" || exerciseOf({ context }) || usesOurPackages(code))
    return kernelName(sessionContext.specsManager);
  return /^%%$/m.test(code) ? "gonb" : name;
};

/** @param {NotebookPanel["context"]} context */
const initialize = async (context) => {
  await context.ready;
  if (context.isDisposed) return;
  const { model, sessionContext } = context;
  const name = kernelFor(context);
  // JupyterLab soon resets the preference to the name in the metadata.
  if (model.defaultKernelName && model.defaultKernelName !== name)
    model.setMetadata("kernelspec", { ...model.getMetadata("kernelspec"), name });
  sessionContext.kernelPreference = { ...sessionContext.kernelPreference, name, language: model.defaultKernelLanguage };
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
