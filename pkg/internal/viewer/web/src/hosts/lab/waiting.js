// JupyterLab clears a cell's outputs when it runs. If a click on an output has run the
// cell, a copy of the outputs stands in for them, so that nothing vanishes under the reader's hand.

import { html } from "../../dom.js";
import { controlType } from "../../outputs.js";

const settling = 60; // frames, within which an output is drawn after its cell has ended

/** Gives the keyboard to a cell's new output, unless the reader has taken it elsewhere. @param {HTMLElement} cell */
const returnFocus = async (cell) => {
  for (let frame = 0; frame < settling; frame++) {
    await new Promise(requestAnimationFrame);
    const view = cell.querySelector(".faultline-scene, .faultline-cluster");
    if (!(view instanceof HTMLElement)) continue;
    if (document.activeElement?.contains(cell)) view.focus({ preventScroll: true });
    return;
  }
};

/**
 * Runs a cell. Until its first new output other than a control, it shows a dimmed copy of the old ones, and says that the cell is running.
 * @template T
 * @param {import("@jupyterlab/cells").CodeCell} cell
 * @param {() => Promise<T>} run
 */
export const runInPlace = async ({ node, outputArea }, run) => {
  const area = outputArea.node,
    { model } = outputArea,
    hadFocus = area.matches(":focus-within");
  const status = html("div", { role: "status" }),
    outputs = [...area.children].map((output) => output.cloneNode(true)),
    copy = html("div", { class: "faultline-outputs", inert: true }, ...outputs), // the class keeps hidden outputs hidden
    standIn = html("div", { class: "faultline-waiting" }, status, copy);
  const hasResult = () =>
    Array.from({ length: model.length }, (_, i) => model.get(i)).some(({ data }) => !(controlType in data));
  const follow = () => (hasResult() ? standIn.remove() : standIn.isConnected || area.before(standIn));
  // A screen reader announces only a change of the text.
  requestAnimationFrame(() => status.append("Running this cell… The first time, this can take a minute."));
  model.changed.connect(follow);
  try {
    return await run();
  } finally {
    model.changed.disconnect(follow);
    standIn.remove();
    if (hadFocus) returnFocus(node);
  }
};
