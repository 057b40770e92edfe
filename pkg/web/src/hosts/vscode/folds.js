// Folds the code and the results that the notebook's file marks as folded, because they may answer
// a prediction. VS Code ignores these marks. Running a cell shows its result, as in the lab.

import { commands, NotebookRange, window, workspace } from "vscode";
import { metadataOf } from "./cells.js";

/** @import { NotebookCell, NotebookDocument, NotebookEditor } from "vscode" */

/**
 * Applies a command to some cells. VS Code's commands for outputs act only on the selection of the active editor.
 * @type {(editor: NotebookEditor, cells: NotebookCell[], command: string) => Promise<void>}
 */
const apply = async (editor, cells, command) => {
  if (cells.length === 0) return;
  const { selections } = editor,
    ranges = cells.map(({ index }) => new NotebookRange(index, index + 1));
  editor.selections = [...ranges, ranges[0]]; // a single range would also move the focus
  await commands.executeCommand(command);
  editor.selections = selections;
};

export const keepAnswersFolded = () => {
  /** @type {WeakSet<NotebookDocument>} */
  const opened = new WeakSet();
  /** @type {WeakSet<NotebookCell>} */
  const folded = new WeakSet();

  /** @param {NotebookEditor | undefined} editor */
  const fold = async (editor) => {
    if (!editor || opened.has(editor.notebook) || metadataOf(editor.notebook).kernelspec?.language !== "go") return;
    opened.add(editor.notebook);
    const marked = (/** @type {string} */ mark) =>
      editor.notebook.getCells().filter((cell) => metadataOf(cell).jupyter?.[mark] === true);
    const answers = marked("outputs_hidden");
    for (const cell of answers) folded.add(cell);
    await apply(editor, answers, "notebook.cell.collapseCellOutput");
    await apply(editor, marked("source_hidden"), "notebook.cell.collapseCellInput");
  };

  fold(window.activeNotebookEditor);
  return [
    window.onDidChangeActiveNotebookEditor(fold),
    workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
      const editor = window.activeNotebookEditor;
      if (editor?.notebook !== notebook) return;
      const run = cellChanges.filter(({ cell, outputs }) => outputs?.length && folded.delete(cell));
      apply(
        editor,
        run.map(({ cell }) => cell),
        "notebook.cell.expandCellOutput",
      );
    }),
  ];
};
