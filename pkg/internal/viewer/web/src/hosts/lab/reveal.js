// Moves the editor to a line that the debugger shows.

import { CodeCell } from "@jupyterlab/cells";
import { locate } from "../../components/cluster/locate.js";
import { notebookAround } from "./notebook.js";

/** @import { Notebook } from "@jupyterlab/notebook" */
/** @import { Place } from "../../host.js" */

/** @type {(viewer: Element, place: Place) => boolean} Reports whether the viewer's notebook has the place. */
export const reveal = (viewer, place) => {
  const notebook = notebookAround(viewer);
  if (!notebook) return false;
  const cells = notebook.widgets.filter((cell) => cell instanceof CodeCell);
  const found = locate(
    cells.map(({ model }) => ({ source: model.sharedModel.getSource(), count: model.executionCount })),
    place,
  );
  if (!found) return false;
  viewer.dispatchEvent(new Event("faultlinereveal", { bubbles: true }));
  select(notebook, cells[found.index], found.line - 1);
  return true;
};

/** @type {(notebook: Notebook, cell: CodeCell, line: number) => Promise<void>} */
export const select = async (notebook, cell, line) => {
  notebook.deselectAll();
  notebook.activeCellIndex = notebook.widgets.indexOf(cell);
  cell.inputHidden = false;
  await notebook.scrollToItem(notebook.activeCellIndex, "smart");
  await cell.ready;
  const { editor } = cell;
  if (!editor) return;
  notebook.mode = "edit";
  editor.focus();
  editor.setCursorPosition({ line, column: Math.max((editor.getLine(line) ?? "").search(/\S/), 0) });
  // The panel of Verdict may cover the lower part of the notebook.
  const top = notebook.node.getBoundingClientRect().top + notebook.node.clientHeight / 5,
    scroller = notebook.node.querySelector(".jp-WindowedPanel-outer") ?? notebook.node;
  requestAnimationFrame(() => {
    const at = editor.getCoordinateForPosition(editor.getCursorPosition());
    if (!at) return;
    scroller.scrollTop += at.top - top;
    getSelection()
      ?.anchorNode?.parentElement?.closest(".cm-line")
      ?.animate({ backgroundColor: ["#ffc40099", "#ffc40099", "transparent"] }, 2500);
  });
};
