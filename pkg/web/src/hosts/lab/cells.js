// Shows the kernel what the student sees. Each request to run a cell carries the order of the
// cells. In an exercise, it carries the cells themselves, so that a check does not depend
// on which of them have been run (pkg/program/notebook.go).

import { isCodeCellModel } from "@jupyterlab/cells";

/** @typedef {import("@jupyterlab/notebook").NotebookPanel} NotebookPanel */

/** @param {import("@jupyterlab/cells").ICodeCellModel} cell */
export const outputsOf = ({ outputs }) => Array.from({ length: outputs.length }, (_, i) => outputs.get(i));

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
      if (!metadata?.cellId || notebook.isDisposed) return request(content, dispose, metadata);
      const { model } = notebook.context;
      return request(content, dispose, {
        ...metadata,
        // JupyterLab never runs an empty cell or a text, so the kernel would keep what such a cell used to declare.
        deletedCells: [
          ...[metadata.deletedCells ?? []].flat(),
          ...[...model.cells]
            .filter((cell) => !isCodeCellModel(cell) || !cell.sharedModel.getSource().trim())
            .map(({ id }) => id),
        ],
        ...(model.getMetadata("faultline")?.exercise
          ? { faultlineNotebook: cellsOf(notebook) }
          : { faultlineOrder: [...model.cells].filter(isCodeCellModel).map(({ id }) => id) }),
      });
    };
  };
  notebook.sessionContext.kernelChanged.connect(wrap);
  wrap();
};
