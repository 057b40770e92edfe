// After Shift+Enter, JupyterLab scrolls to the next cell, which often moves the
// result out of view. This keeps the top of the result in view instead, and likewise the target of a link.

import { CodeCell } from "@jupyterlab/cells";
import { NotebookActions, NotebookPanel } from "@jupyterlab/notebook";

/** @import { Cell } from "@jupyterlab/cells" */
/** @import { Notebook } from "@jupyterlab/notebook" */

const command = "notebook:run-cell-and-select-next";
const margin = 8; // pixels above the result
const afterwards = 1500; // how long, in ms, outputs and JupyterLab's own scrolling take to settle
const gestures = ["wheel", "pointerdown", "touchstart", "keydown"];

/**
 * Scrolls as little as possible to show all of the result, or its top if it is too tall.
 * @type {(cell: CodeCell, scroller: Element) => void}
 */
const reveal = (cell, scroller) => {
  const result = cell.outputArea.node.getBoundingClientRect(),
    view = scroller.getBoundingClientRect();
  if (result.height === 0) return;
  const by = Math.min(Math.max(result.bottom + margin - view.bottom, 0), result.top - margin - view.top);
  if (Math.abs(by) >= 1) scroller.scrollTop += by;
};

/** @param {import("@jupyterlab/application").JupyterFrontEnd} app */
export const keepResultsInView = (app) => {
  /** @type {{notebook: Notebook, cell: Cell} | undefined} */
  let scheduled;
  let following = new AbortController();
  NotebookActions.executionScheduled.connect((_, execution) => {
    scheduled = execution;
  });

  app.commands.commandExecuted.connect(async (_, { id, result }) => {
    if (id !== command) return;
    following.abort();
    const { signal } = (following = new AbortController()),
      mine = following;
    await new Promise(requestAnimationFrame); // the cell is scheduled by now, and the key has been handled
    // The reader's own scrolling always wins.
    for (const gesture of gestures) addEventListener(gesture, () => mine.abort(), { capture: true, signal });
    result.catch(() => {}).then(() => setTimeout(() => mine.abort(), afterwards));
    while (!signal.aborted) {
      const scroller = scheduled?.notebook.node.querySelector(".jp-WindowedPanel-outer");
      if (
        scheduled &&
        scroller &&
        scheduled.notebook.widgets[scheduled.notebook.activeCellIndex - 1] === scheduled.cell &&
        scheduled.cell instanceof CodeCell
      )
        reveal(scheduled.cell, scroller);
      await new Promise(requestAnimationFrame);
    }
  });
};

/**
 * Selects a cell, and scrolls to it, or to the place in it that a link's fragment names. JupyterLab only estimates
 * the heights of cells that it has not drawn, so the place is held at the top for a moment.
 * @type {(notebook: Notebook, cell: Cell, fragment?: string) => Promise<void>}
 */
export const goToCell = async (notebook, cell, fragment = "") => {
  const following = new AbortController(),
    { signal } = following;
  for (const gesture of gestures) addEventListener(gesture, () => following.abort(), { capture: true, signal });
  notebook.activeCellIndex = notebook.widgets.indexOf(cell);
  await notebook.scrollToCell(cell, "start");
  // A notebook that has just opened draws its cells one by one.
  while (!cell.isDisposed && cell.isPlaceholder() && !signal.aborted) await new Promise(requestAnimationFrame);
  setTimeout(() => following.abort(), afterwards);
  const place = `[data-jupyter-id="${CSS.escape(decodeURIComponent(fragment.slice(1)))}"]`;
  while (!signal.aborted) {
    (cell.node.querySelector(place) ?? cell.node).scrollIntoView();
    await new Promise(requestAnimationFrame);
  }
};

/**
 * Waits until a document is shown, and returns its cell with an ID if it is a notebook that has one.
 * @type {(panel: import("@jupyterlab/notebook").NotebookPanel, id: string) => Promise<Cell | undefined>}
 */
export const cellWithID = async (panel, id) => {
  await Promise.all([panel.context.ready, panel.revealed]);
  return panel.content.widgets?.find(({ model }) => model.id === id);
};

/**
 * Opens a file, at the cell with this ID if it is a notebook that has one.
 * @type {(app: import("@jupyterlab/application").JupyterFrontEnd, path: string, id?: string, options?: {ref: string, mode: string}) => Promise<void>}
 */
export const openAt = async (app, path, id, options) => {
  const panel = await app.commands.execute("docmanager:open", { path, ...(options && { options }) });
  const cell = id && panel && (await cellWithID(panel, id));
  if (cell) await goToCell(panel.content, cell);
};

/**
 * Returns the cell that has the anchor or the heading which a link's fragment names.
 * @type {(notebook: Notebook, fragment: string) => Cell | undefined}
 */
const targetOf = (notebook, fragment) => {
  const name = decodeURIComponent(fragment.slice(1));
  /** @param {string} line */
  const isTarget = (line) =>
    line.startsWith(`<a id="${name}">`) || line.match(/^#+ (.+)/)?.[1].replaceAll(" ", "-") === name;
  return notebook.widgets.find(({ model }) => model.sharedModel.getSource().split("\n").some(isTarget));
};

/**
 * Follows links to a place in this notebook or in another. JupyterLab finds no place in a cell that it
 * has not drawn.
 * @param {import("@jupyterlab/application").JupyterFrontEnd} app
 */
export const keepLinkTargetsInView = (app) => {
  /** @param {MouseEvent} event */
  const follow = async (event) => {
    const link = event.target instanceof Element ? event.target.closest('.jp-Notebook a[href^="#"]') : null,
      panel = app.shell.currentWidget;
    if (!link || !(panel instanceof NotebookPanel) || !panel.node.contains(link)) return;
    const fragment = link.getAttribute("href") ?? "",
      cell = targetOf(panel.content, fragment);
    if (!cell) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    await goToCell(panel.content, cell, fragment);
  };
  addEventListener("click", follow, { capture: true });

  app.commands.commandExecuted.connect(async (_, { id, args, result }) => {
    if (id !== "rendermime:handle-local-link" || !args.id) return;
    await result;
    const panel = [...app.shell.widgets("main")].find(
      (w) => w instanceof NotebookPanel && w.context.path === args.path,
    );
    if (!(panel instanceof NotebookPanel)) return;
    await panel.revealed;
    const cell = targetOf(panel.content, String(args.id));
    if (cell) await goToCell(panel.content, cell, String(args.id));
  });
};
