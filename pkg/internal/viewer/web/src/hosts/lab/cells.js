// Shows the kernel what the reader sees. Each request about a cell carries the notebook's present
// text, from which the kernel builds that cell (pkg/lab/program/view.go).

import { isCodeCellModel } from "@jupyterlab/cells";
import { carriedKey } from "../../components/exercise/carried.js";
import { mayBeAnswer, recognise } from "../../components/exercise/recognise.js";
import { updateCopies } from "./carry.js";

/** @typedef {import("@jupyterlab/notebook").NotebookPanel} NotebookPanel */

/** @param {import("@jupyterlab/cells").ICodeCellModel} cell */
export const outputsOf = ({ outputs }) => Array.from({ length: outputs.length }, (_, i) => outputs.get(i));

/**
 * Returns the name or the number of the exercise that a notebook is, or "".
 * @type {(notebook: Pick<NotebookPanel, "context">) => string}
 */
export const exerciseOf = ({ context: { model, path } }) =>
  model.getMetadata("faultline")?.exercise ??
  recognise(
    model.sharedModel.cells.map((cell) => cell.getSource()),
    path,
  );

/**
 * Returns the notebook in the form of its file, without outputs and prose.
 * @param {NotebookPanel} notebook
 * @param {string[]} [coming] are the ids of cells that will have been run by the time the kernel reads this
 */
export const textOf = ({ context }, coming = []) => ({
  cells: [...context.model.cells].map((cell) => {
    const nbgrader = cell.getMetadata("nbgrader"),
      source = cell.sharedModel.getSource();
    const isQueued = isCodeCellModel(cell) && (cell.executionState === "running" || coming.includes(cell.id));
    return {
      id: cell.id,
      cell_type: cell.type,
      source: cell.type === "code" || mayBeAnswer(source) ? source : "",
      execution_count: isQueued ? "*" : isCodeCellModel(cell) ? cell.executionCount : null,
      metadata: { nbgrader, [carriedKey]: cell.getMetadata(carriedKey) },
    };
  }),
  metadata: { faultline: { exercise: exerciseOf({ context }) } },
});

/** @param {NotebookPanel} notebook */
export const sendCells = (notebook) => {
  const wrapped = new WeakSet();
  /** @type {<T>(content: T) => T} A request for help has no metadata, so its content carries the text. */
  const withText = (content) =>
    notebook.isDisposed || !notebook.content.node.contains(document.activeElement)
      ? content
      : { ...content, cellId: notebook.content.activeCell?.model.id, faultlineNotebook: textOf(notebook) };
  const wrap = () => {
    const kernel = notebook.sessionContext.session?.kernel;
    if (!kernel || wrapped.has(kernel)) return;
    wrapped.add(kernel);
    const execute = kernel.requestExecute.bind(kernel),
      complete = kernel.requestComplete.bind(kernel),
      inspect = kernel.requestInspect.bind(kernel);
    kernel.requestExecute = (content, dispose, metadata) => {
      const isOwn = !notebook.isDisposed && notebook.content.widgets.some(({ model }) => model.id === metadata?.cellId);
      if (isOwn) updateCopies(notebook);
      return execute(content, dispose, isOwn ? { ...metadata, faultlineNotebook: textOf(notebook) } : metadata);
    };
    kernel.requestComplete = (content) => complete(withText(content));
    kernel.requestInspect = (content) => inspect(withText(content));
  };
  notebook.sessionContext.kernelChanged.connect(wrap);
  wrap();
};
