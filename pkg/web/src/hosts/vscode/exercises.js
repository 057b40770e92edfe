// The commands Verdict and Hint, which are also buttons above an exercise.

import { commands, window, workspace } from "vscode";
import { checksIn, firstFailed } from "../../components/exercise/verdict.js";
import { bundlesOf, metadataOf } from "./cells.js";
import { course } from "./course.js";
import { Panel } from "./panel.js";

/** @import { NotebookDocument, NotebookEditor, Uri } from "vscode" */

/** @param {NotebookDocument | undefined} notebook */
const isExercise = (notebook) => Boolean(notebook && metadataOf(notebook).faultline?.exercise);

/** @param {Uri} extension is the folder of the extension */
export const addExerciseCommands = (extension) => {
  const panel = new Panel(extension);
  /** @type {WeakMap<NotebookDocument, string>} the failure on the latest card, from a cell or from Verdict */
  const latest = new WeakMap();

  /** Returns the failed check of the selected cell, or else the one that the student has seen last. @param {NotebookEditor} editor */
  const stuckAt = ({ notebook, selection }) =>
    firstFailed(notebook.getCells(selection).flatMap(bundlesOf)) ||
    (latest.get(notebook) ?? firstFailed(notebook.getCells().flatMap(bundlesOf)));

  /** @param {NotebookEditor} editor */
  const verdict = ({ notebook }) =>
    panel.fill(notebook, "Verdict", "Your work is being checked. This usually takes a few seconds.", async (signal) => {
      if (notebook.isDirty && !(await notebook.save())) throw new Error("The notebook could not be saved.");
      const outputs = await course.grade(notebook.uri.fsPath, signal);
      latest.set(notebook, firstFailed(outputs));
      return { outputs };
    });

  /** @param {NotebookEditor} editor */
  const hint = (editor) =>
    panel.fill(editor.notebook, "Hint", "One moment.", async (signal) => ({
      hints: await course.hint(editor.notebook.uri.fsPath, stuckAt(editor), signal),
    }));

  /** @param {(editor: NotebookEditor) => Promise<void>} act */
  const onExercise = (act) => () => {
    // While the panel has the focus, no notebook is active.
    const editor =
      window.activeNotebookEditor ?? window.visibleNotebookEditors.find(({ notebook }) => notebook === panel.notebook);
    if (!editor || !isExercise(editor.notebook))
      window.showInformationMessage("Open one of Faultline's exercises first.");
    else if (!workspace.isTrusted)
      window.showWarningMessage("Verdict and Hint do not run in Restricted Mode. Trust this folder first.");
    else return act(editor);
  };

  const showButtons = () =>
    commands.executeCommand(
      "setContext",
      "faultline.exercise",
      window.visibleNotebookEditors.some(({ notebook }) => isExercise(notebook)),
    );
  showButtons();
  return [
    panel,
    commands.registerCommand("faultline.verdict", onExercise(verdict)),
    commands.registerCommand("faultline.hint", onExercise(hint)),
    window.onDidChangeVisibleNotebookEditors(showButtons),
    workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
      const outputs = cellChanges.flatMap(({ cell, outputs }) =>
        outputs && isExercise(notebook) ? bundlesOf(cell) : [],
      );
      if (checksIn(outputs).length > 0) latest.set(notebook, firstFailed(outputs));
    }),
  ];
};
