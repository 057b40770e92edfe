// Shows the kernel what the student sees. Each request to run a cell of an exercise
// carries all of the notebook's cells, so that a check does not depend on which of
// them have been run (pkg/program/notebook.go).

import { isCodeCellModel } from "@jupyterlab/cells";

/** @typedef {import("@jupyterlab/notebook").NotebookPanel} NotebookPanel */

/**
 * The cells in the form of a notebook file, without their outputs.
 * @param {NotebookPanel} notebook
 */
const cellsOf = (notebook) =>
  [...notebook.context.model.cells].map((cell) => {
    const nbgrader = cell.getMetadata("nbgrader");
    const source = cell.type === "code" || nbgrader ? cell.sharedModel.getSource() : "";
    return {
      id: cell.id,
      cell_type: cell.type,
      source,
      execution_count: isCodeCellModel(cell) ? cell.executionCount : null,
      metadata: { nbgrader },
    };
  });

/** @param {NotebookPanel} notebook */
export const sendCells = (notebook) => {
  const wrapped = new WeakSet();
  const wrap = () => {
    const kernel = notebook.sessionContext.session?.kernel;
    if (!kernel || wrapped.has(kernel)) return;
    wrapped.add(kernel);
    const request = kernel.requestExecute.bind(kernel);
    kernel.requestExecute = (content, dispose, metadata) => {
      const inExercise =
        metadata?.cellId && !notebook.isDisposed && notebook.context.model.getMetadata("faultline")?.exercise;
      return request(content, dispose, inExercise ? { ...metadata, faultlineNotebook: cellsOf(notebook) } : metadata);
    };
  };
  notebook.sessionContext.kernelChanged.connect(wrap);
  wrap();
};
