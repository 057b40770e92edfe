// The commands Verdict and Hint, which are also buttons above an exercise.

import { commands, NotebookCellKind, window, workspace } from "vscode";
import { gradeAsShown, outdatedNote, stillJudging } from "../../components/exercise/judged.js";
import { checkToHint } from "../../components/exercise/verdict.js";
import { bundlesOf, exerciseOf } from "./cells.js";
import { course } from "./course.js";
import { Panel } from "./panel.js";

/** @import { NotebookCell, NotebookDocument, NotebookEditor, Uri } from "vscode" */
/** @import { Results } from "../../components/exercise/verdict.js" */

/** @param {NotebookDocument | undefined} notebook */
const isExercise = (notebook) => Boolean(notebook && exerciseOf(notebook));

/**
 * VS Code keeps the cells' metadata in a form of its own, so only their kinds and texts are compared.
 * @type {(notebook: NotebookDocument) => import("../../components/exercise/judged.js").Copies}
 */
const copiesOf = (notebook) => ({
  shown: () =>
    notebook.getCells().map(({ kind, document }) => ({
      cell_type: kind === NotebookCellKind.Code && document.languageId !== "raw" ? "code" : "text",
      source: document.getText(),
    })),
  stored: async () => {
    /** @type {{cells: import("../../components/exercise/judged.js").StoredCell[]}} */
    const { cells } = JSON.parse(new TextDecoder().decode(await workspace.fs.readFile(notebook.uri)));
    return cells.map(({ cell_type, source }) => ({ cell_type: cell_type === "code" ? "code" : "text", source }));
  },
});

/** @param {Uri} extension is the folder of the extension */
export const addExerciseCommands = (extension) => {
  const panel = new Panel(extension);
  let clock = 0;
  /** @type {WeakMap<NotebookCell | NotebookEditor, number>} when each cell last ran, and each editor's selection last moved */
  const times = new WeakMap();
  /** @type {WeakMap<NotebookDocument, Results>} */
  const verdicts = new WeakMap();
  /** @type {{at: number, reached: number} | undefined} the cells that are running together, up to an index */
  let batch;

  /**
   * VS Code does not say which cells one command runs. Run All goes downwards and leaves the selection
   * alone, so a new run begins when the selection has moved, or a cell that has been reached is cleared.
   * @param {NotebookCell} cell
   */
  const noteOutputs = (cell) => {
    if (!batch || batch.at < clock || (cell.outputs.length === 0 && cell.index <= batch.reached))
      batch = { at: ++clock, reached: -1 };
    if (cell.outputs.length > 0) batch.reached = cell.index;
    times.set(cell, batch.at);
  };

  /** Returns the failed check that the student has run or selected last. @param {NotebookEditor} editor */
  const stuckAt = (editor) => {
    const { notebook, selection } = editor;
    const runs = notebook
      .getCells()
      .map((cell) => ({ at: times.get(cell) ?? 0, outputs: bundlesOf(cell), source: cell.document.getText() }));
    const selected = { at: times.get(editor) ?? 0, outputs: notebook.getCells(selection).flatMap(bundlesOf) };
    return checkToHint([...runs, verdicts.get(notebook) ?? []].flat(), selected);
  };

  /** @param {NotebookEditor} editor */
  const verdict = ({ notebook }) => {
    /** @param {AbortSignal} signal */
    const judge = async (signal) => {
      if (notebook.isDirty && !(await notebook.save())) throw new Error("The notebook could not be saved.");
      const { outputs, isOutdated } = await gradeAsShown(copiesOf(notebook), () =>
        course.grade(notebook.uri.fsPath, signal),
      );
      if (isOutdated) outputs.unshift({ "text/plain": outdatedNote });
      verdicts.set(notebook, { at: ++clock, outputs });
      return { outputs };
    };
    return panel.fill(
      notebook,
      "Verdict",
      "Your work is being checked. This usually takes a few seconds.",
      judge,
      notebook,
    );
  };

  /** @param {NotebookEditor} editor */
  const hint = async (editor) => {
    if (panel.judged === editor.notebook) return panel.say(stillJudging("Hint"));
    await panel.fill(editor.notebook, "Hint", "One moment.", async (signal) => {
      if (editor.notebook.isDirty) await editor.notebook.save(); // the file is compared with what was graded
      return { hints: await course.hint(editor.notebook.uri.fsPath, stuckAt(editor), signal) };
    });
  };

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
    window.onDidChangeNotebookEditorSelection(({ notebookEditor }) => times.set(notebookEditor, ++clock)),
    workspace.onDidChangeNotebookDocument(({ cellChanges }) => {
      for (const { cell, outputs } of cellChanges) if (outputs) noteOutputs(cell);
    }),
  ];
};
