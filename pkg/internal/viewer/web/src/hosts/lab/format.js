// The command that formats the selected cells as gofmt does. The kernel does the work (pkg/lab/program/format.go).

import { ICommandPalette, Notification } from "@jupyterlab/apputils";
import { INotebookTracker } from "@jupyterlab/notebook";
import { messageOf } from "../../errors.js";
import { kernelAdvice } from "./course.js";
import { ask, isOurs } from "./request.js";
import { samePlace } from "./sameplace.js";

/** @import { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application" */
/** @import { Cell } from "@jupyterlab/cells" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */

const command = "faultline:format";

/**
 * Replaces a cell's text in a single step of its undo history, and keeps the cursor beside the same code.
 * @type {(cell: Cell, text: string) => void}
 */
const replaceText = ({ editor, model: { sharedModel } }, text) => {
  const cursor = editor && samePlace(sharedModel.getSource(), editor.getOffsetAt(editor.getCursorPosition()), text);
  // The history would otherwise merge this change with what is typed just before or after it.
  const history = /** @type {{undoManager?: {stopCapturing(): void}}} */ (sharedModel).undoManager;
  history?.stopCapturing();
  sharedModel.updateSource(0, sharedModel.getSource().length, text);
  history?.stopCapturing();
  const position = editor?.getPositionAt(cursor ?? 0);
  if (position && editor?.hasFocus()) editor.setCursorPosition(position);
};

/**
 * Formats a cell, or rejects with the reason why it is left as it is.
 * @type {(notebook: NotebookPanel, cell: Cell) => Promise<void>}
 */
const format = async ({ sessionContext }, cell) => {
  if (cell.model.getMetadata("editable") === false) throw new Error("It is read-only.");
  await sessionContext.ready;
  const kernel = sessionContext.session?.kernel;
  if (!kernel || !(await isOurs(kernel)))
    throw new Error(`Formatting needs Faultline's kernel. ${kernelAdvice(sessionContext)}`);
  const code = cell.model.sharedModel.getSource();
  const reply = await ask(kernel, "faultline_format_request", { code });
  if (cell.isDisposed) return;
  if (reply.status !== "ok") throw new Error(reply.evalue ?? "The kernel has restarted: try again.");
  if (cell.model.sharedModel.getSource() !== code) throw new Error("It was edited in the meantime: try again.");
  if (reply.code !== code) replaceText(cell, reply.code);
};

/** @param {NotebookPanel | null} notebook */
const selectedCode = (notebook) =>
  notebook?.content.widgets.filter((cell) => cell.model.type === "code" && notebook.content.isSelectedOrActive(cell)) ??
  [];

/** @type {JupyterFrontEndPlugin<void>} */
export const formatPlugin = {
  id: "faultline-charts:format",
  description: "Formats cells as gofmt does.",
  autoStart: true,
  requires: [INotebookTracker],
  optional: [ICommandPalette],
  /** @type {(app: JupyterFrontEnd, notebooks: INotebookTracker, palette: ICommandPalette | null) => void} */
  activate: (app, notebooks, palette) => {
    /** @type {string | undefined} the id of the latest warning, which the next attempt makes obsolete */
    let warning;
    app.commands.addCommand(command, {
      label: "Format Cell (gofmt)",
      isEnabled: () =>
        notebooks.currentWidget === app.shell.currentWidget && selectedCode(notebooks.currentWidget).length > 0,
      execute: async () => {
        const notebook = notebooks.currentWidget;
        if (!notebook) return;
        if (warning) Notification.dismiss(warning);
        const results = await Promise.allSettled(selectedCode(notebook).map((cell) => format(notebook, cell)));
        const reasons = results.flatMap((result) => (result.status === "rejected" ? [messageOf(result.reason)] : []));
        if (reasons.length === 0) return;
        const summary =
          results.length === 1
            ? "The cell was not formatted."
            : `Not formatted: ${reasons.length} of ${results.length} cells. The first:`;
        warning = Notification.warning(`${summary} ${reasons[0]}`, { autoClose: 10_000 });
      },
    });
    palette?.addItem({ command, category: "Notebook Cell Operations" });
    app.commands.addKeyBinding({ command, keys: ["Alt Shift F"], selector: ".jp-Notebook" });
    app.contextMenu.addItem({ command, selector: ".jp-Notebook .jp-CodeCell", rank: 9 });
  },
};
