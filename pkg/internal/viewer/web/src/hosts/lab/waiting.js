// JupyterLab clears a cell's outputs when it runs. These are the two ways in which an output
// runs its own cell, so that nothing vanishes under the reader's hand.

import { html } from "../../dom.js";
import { NotRun } from "../../errors.js";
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

/**
 * Executes a cell without touching its outputs, and returns the new ones. It returns undefined if the
 * cell has been run again or removed meanwhile, and rejects with NotRun if the kernel has dropped the request.
 * @param {import("@jupyterlab/cells").ICodeCellModel} cell
 * @param {import("@jupyterlab/services").Kernel.IKernelConnection} kernel
 * @param {(request: string) => boolean} isLatest reports whether a message is the cell's latest execute_request
 */
export const runAside = async (cell, kernel, isLatest) => {
  /** @type {import("../../host.js").Output[]} */
  const outputs = [];
  const request = { code: cell.sharedModel.getSource(), allow_stdin: false, stop_on_error: false },
    future = kernel.requestExecute(request, true, { cellId: cell.id, faultlineAside: true });
  future.onIOPub = (/** @type {Content} */ { header: { msg_type }, content }) => {
    const output = { ...content, output_type: msg_type };
    delete output.transient; // a notebook's file may not have it
    if (["stream", "display_data", "execute_result", "error"].includes(msg_type)) outputs.push(output);
  };
  cell.executionCount = null;
  cell.executionState = "running";
  const reply = await future.done.catch(() => undefined); // the kernel has restarted
  if (cell.isDisposed || !isLatest(future.msg.header.msg_id)) return undefined;
  cell.executionCount = reply?.content.execution_count ?? null;
  cell.executionState = "idle";
  if (reply?.content.status !== "ok" && reply?.content.status !== "error") throw new NotRun();
  return { outputs, succeeded: reply.content.status === "ok" };
};
