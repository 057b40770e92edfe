// Serves the renderer, which sees only single outputs: it tells it about their cells, and runs these.

import { commands, NotebookEdit, notebooks, workspace, WorkspaceEdit } from "vscode";
import { messageOf } from "../../errors.js";
import { idOf, metadataOf, outputsOf } from "./cells.js";
import { jupyter, kernelAdvice, repeat } from "./kernel.js";
import { reveal } from "./reveal.js";

/** @import { NotebookCell, NotebookDocument } from "vscode" */
/** @import { CellState, Request, Services } from "./types.js" */

const progressKey = "faultline_scenes"; // as in the lab

/** @type {WeakSet<NotebookCell>} the cells that the kernel has been given, as far as we know */
const given = new WeakSet();
/** @type {WeakSet<NotebookCell>} the cells that a page has asked for */
const watched = new WeakSet();

/** @type {(cell: NotebookCell) => CellState} */
const stateOf = (cell) => ({
  id: cell.metadata.id,
  uri: cell.document.uri.toString(),
  outputs: outputsOf(cell),
  progress: { ...metadataOf(cell)[progressKey] },
  hasRun: given.has(cell),
});

/** @param {NotebookCell} cell */
const run = async (cell) => {
  await jupyter();
  const before = cell.executionSummary?.timing?.endTime;
  const hasEnded = () => ![undefined, before].includes(cell.executionSummary?.timing?.endTime);
  await commands.executeCommand("notebook.cell.execute", {
    ranges: [{ start: cell.index, end: cell.index + 1 }],
    document: cell.notebook.uri,
  });
  // The result of an execution arrives shortly after the command has returned.
  for (let tries = 0; tries < 40 && !hasEnded(); tries++) await new Promise((resolve) => setTimeout(resolve, 50));
  if (!hasEnded()) throw new Error(`The cell has not run. ${kernelAdvice}`);
  if (!cell.executionSummary?.success) throw new Error("The cell has failed: read its message, fix it, and try again.");
};

/** @type {(notebook: NotebookDocument, publish: (cell: NotebookCell) => void) => Services} */
const servicesOf = (notebook, publish) => {
  /** @param {string} uri */
  const cellAt = (uri) => {
    const cell = notebook.getCells().find(({ document }) => document.uri.toString() === uri);
    if (!cell) throw new Error("The cell has been deleted.");
    return cell;
  };
  return {
    cellOf: (id) => {
      const cell = notebook.getCells().find(({ outputs }) => outputs.some((output) => idOf(output) === id));
      if (cell) watched.add(cell);
      return cell && stateOf(cell);
    },
    repeat: async (uri, input) => {
      const reply = await repeat(cellAt(uri), input);
      if (reply.status === "missing" && given.has(cellAt(uri))) {
        // The kernel has probably restarted, and so lost all programs.
        notebook.getCells().forEach((cell) => given.delete(cell));
        notebook.getCells().forEach(publish);
      }
      return reply;
    },
    run: async (uri) => {
      await run(cellAt(uri));
      return stateOf(cellAt(uri));
    },
    reveal: (place) => reveal(notebook, place),
    keepProgress: async (uri, progress) => {
      const cell = cellAt(uri),
        metadata = { ...cell.metadata, metadata: { ...metadataOf(cell), [progressKey]: progress } },
        edit = new WorkspaceEdit();
      edit.set(notebook.uri, [NotebookEdit.updateCellMetadata(cell.index, metadata)]);
      await workspace.applyEdit(edit);
    },
  };
};

export const serveRenderer = () => {
  const messaging = notebooks.createRendererMessaging("faultline");
  /** @param {NotebookCell} cell */
  const publish = (cell) => watched.has(cell) && messaging.postMessage({ changed: stateOf(cell) });
  return [
    messaging.onDidReceiveMessage(async ({ editor, message }) => {
      const { id, service, args } = /** @type {Request} */ (message);
      try {
        const result = await Reflect.apply(servicesOf(editor.notebook, publish)[service], undefined, args);
        await messaging.postMessage({ id, result }, editor);
      } catch (error) {
        await messaging.postMessage({ id, error: messageOf(error) }, editor);
      }
    }),
    workspace.onDidChangeNotebookDocument(({ cellChanges }) => {
      for (const { cell, outputs, executionSummary } of cellChanges) {
        // Only an execution gives a cell outputs or a result. If we are wrong, the kernel says so.
        if (outputs?.length || executionSummary?.success) given.add(cell);
        if (outputs) publish(cell);
      }
    }),
  ];
};
