// Marks the outputs and errors whose code has changed since they were made, in the cell's status bar.

import { EventEmitter, NotebookCellKind, NotebookCellStatusBarAlignment, notebooks, workspace } from "vscode";
import { hasCheck } from "../../components/exercise/recognise.js";
import { advice, markKey, Origins } from "../../components/outdated/origins.js";
import { isGo, metadataOf } from "./cells.js";

/** @import { NotebookCell, NotebookDocument } from "vscode" */

/** @param {NotebookDocument} notebook */
const codeOf = (notebook) =>
  notebook
    .getCells()
    .filter(({ kind }) => kind === NotebookCellKind.Code)
    .map((cell) => ({
      id: cell.document.uri.toString(),
      source: cell.document.getText(),
      isCheck: hasCheck(cell.document.getText()),
    }));

/** @param {NotebookCell} cell */
const stateOf = (cell) => ({
  id: cell.document.uri.toString(),
  count: cell.executionSummary?.executionOrder ?? null,
  saved: metadataOf(cell)[markKey],
  hasFailed: cell.outputs.some(({ items }) => items[0]?.mime === "application/vnd.code.notebook.error"),
});

export const markOutdated = () => {
  /** @type {WeakMap<NotebookDocument, Origins>} */
  const known = new WeakMap();
  /** @type {EventEmitter<void>} */
  const changed = new EventEmitter();

  /** @param {NotebookDocument} notebook */
  const originsOf = (notebook) => {
    let origins = known.get(notebook);
    if (origins) return origins;
    known.set(notebook, (origins = new Origins()));
    const cells = codeOf(notebook);
    for (const cell of notebook.getCells()) if (cell.outputs.length > 0) origins.see(cells, stateOf(cell));
    return origins;
  };

  /** @param {NotebookCell} cell */
  const provideCellStatusBarItems = (cell) => {
    const { notebook, outputs } = cell;
    if (outputs.length === 0 || !isGo(notebook) || !originsOf(notebook).mark(codeOf(notebook), stateOf(cell)))
      return [];
    return [{ text: "$(warning) Out of date", tooltip: advice, alignment: NotebookCellStatusBarAlignment.Left }];
  };

  workspace.notebookDocuments.forEach(originsOf);
  return [
    changed,
    workspace.onDidOpenNotebookDocument(originsOf),
    workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
      for (const { cell, outputs } of cellChanges)
        // An execution begins by clearing the cell's outputs.
        if (outputs?.length === 0) originsOf(notebook).run(codeOf(notebook), cell.document.uri.toString());
      changed.fire();
    }),
    notebooks.registerNotebookCellStatusBarItemProvider("jupyter-notebook", {
      provideCellStatusBarItems,
      onDidChangeCellStatusBarItems: changed.event,
    }),
  ];
};
