// Puts a button under an error that names another cell. It leads to that cell's line.

import { CodeCell } from "@jupyterlab/cells";
import { button, html } from "../../dom.js";
import { outputsOf } from "./cells.js";
import { select } from "./reveal.js";

/** @import { NotebookPanel } from "@jupyterlab/notebook" */

const place = /cell (?:\[(\d+)\]|(\d+) from the top)(?:.*?\bline (\d+))?/i;

/** @param {NotebookPanel} panel */
export const leadToCulprits = (panel) => {
  const { content: notebook, context } = panel;
  /** @type {WeakMap<CodeCell, {error: unknown, element?: HTMLElement}>} */
  const shown = new WeakMap();

  /** @type {(text: string, cells: CodeCell[], failed: CodeCell) => HTMLElement | undefined} */
  const linkFor = (text, cells, failed) => {
    const [, count, position, line = "1"] = place.exec(text) ?? [];
    const culprit = count
      ? cells.find(({ model }) => model.executionCount === Number(count))
      : cells[Number(position) - 1];
    if (!culprit || culprit === failed) return undefined;
    const { id } = culprit.model; // a cell that is moved gets a new widget
    const go = () => {
      const cell = notebook.widgets.find(({ model }) => model.id === id);
      if (cell instanceof CodeCell)
        select(notebook, cell, Math.min(Number(line), cell.model.sharedModel.getSource().split("\n").length) - 1);
    };
    const name = count ? `cell [${count}]` : `code cell ${position}`;
    return html("div", { class: "faultline-culprit" }, button(`Go to ${name}, line ${line}`, go));
  };

  const refresh = () => {
    if (panel.isDisposed) return;
    const cells = notebook.widgets.filter((cell) => cell instanceof CodeCell);
    for (const cell of cells) {
      const error = outputsOf(cell.model).find(({ type }) => type === "error");
      if (shown.get(cell)?.error === error) continue;
      shown.get(cell)?.element?.remove();
      const element = error && linkFor(String(error.toJSON().traceback), cells, cell);
      if (element) cell.node.append(element);
      shown.set(cell, { error, element });
    }
  };

  let timer = 0;
  context.model.contentChanged.connect(() => {
    clearTimeout(timer);
    timer = window.setTimeout(refresh, 100);
  }, panel);
  context.ready.then(refresh);
};
