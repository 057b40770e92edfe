// Folds the code and the results that the notebook's file marks as folded, because they may answer
// a prediction. VS Code ignores these marks. Running a cell shows its result, as in the lab.

import { commands, NotebookRange, window, workspace } from "vscode";
import { metadataOf } from "./cells.js";

/** @import { NotebookCell, NotebookDocument, NotebookEditor } from "vscode" */

/**
 * Applies a command that acts on the selection of the active editor. The first cell has the focus meanwhile.
 * @type {(editor: NotebookEditor, cells: NotebookCell[], command: string) => Promise<void>}
 */
const apply = async (editor, cells, command) => {
  if (cells.length === 0) return;
  const { selections } = editor;
  editor.selections = cells.map(({ index }) => new NotebookRange(index, index + 1));
  await commands.executeCommand(command);
  editor.selections = selections;
};

export const keepAnswersFolded = () => {
  /** @type {WeakSet<NotebookDocument>} */
  const opened = new WeakSet();
  /** @type {WeakSet<NotebookCell>} */
  const folded = new WeakSet();

  const fold = async () => {
    const editor = window.activeNotebookEditor;
    // Until it has laid out its cells, an editor forgets selections and folds.
    if (!editor?.visibleRanges.some(({ isEmpty }) => !isEmpty)) return;
    const { notebook } = editor;
    if (opened.has(notebook) || metadataOf(notebook).kernelspec?.language !== "go") return;
    opened.add(notebook);
    const marked = (/** @type {string} */ mark) =>
      notebook.getCells().filter((cell) => metadataOf(cell).jupyter?.[mark] === true);
    const answers = marked("outputs_hidden");
    for (const cell of answers) folded.add(cell);
    await apply(editor, answers, "notebook.cell.collapseCellOutput");
    await apply(editor, marked("source_hidden"), "notebook.cell.collapseCellInput");
  };

  /** @type {(editor: NotebookEditor, cell: NotebookCell) => Promise<void>} */
  const unfold = (editor, cell) => {
    // The focus stays where it is, unless that would unfold another answer.
    const focused = editor.notebook.getCells(editor.selection).filter((other) => !folded.has(other));
    return apply(editor, [...focused, cell], "notebook.cell.expandCellOutput");
  };

  fold();
  return [
    window.onDidChangeActiveNotebookEditor(fold),
    window.onDidChangeNotebookEditorVisibleRanges(fold),
    workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
      const editor = window.activeNotebookEditor;
      for (const { cell, outputs } of cellChanges)
        if (editor?.notebook === notebook && outputs?.length && folded.delete(cell)) unfold(editor, cell);
    }),
  ];
};
