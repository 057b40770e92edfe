// Repeats a cell's program through the Jupyter extension. Its stable API only executes code, so
// the request travels as a command of our kernel (pkg/lab/jupyter/gonb/repeat.go.txt).

import { CancellationTokenSource, extensions, workspace } from "vscode";
import { messageOf } from "../../errors.js";
import { decode } from "./cells.js";

/** @import { NotebookCell } from "vscode" */
/** @import { Input } from "../../host.js" */
/** @import { Jupyter, KernelReply } from "./types.js" */

const replyType = "application/vnd.faultline.reply+json";
export const kernelAdvice = "At the top right, choose “Go (Faultline)” if it is offered, and otherwise “Go (gonb)”.";
const wrongKernel = `Controls need Faultline's kernel. ${kernelAdvice}`;

/** Returns the API of the Jupyter extension, or rejects with what the reader has to do to get it. */
export const jupyter = async () => {
  if (!workspace.isTrusted) throw new Error("Cells do not run in Restricted Mode. Trust this folder first.");
  const extension = extensions.getExtension("ms-toolsai.jupyter");
  if (!extension) throw new Error("Running cells needs the Jupyter extension (ms-toolsai.jupyter). Install it first.");
  return /** @type {Jupyter} */ (await extension.activate());
};

/** @type {(cell: NotebookCell, input: Input) => Promise<KernelReply>} */
const send = async (cell, input) => {
  const kernel = await (await jupyter()).kernels.getKernel(cell.notebook.uri);
  if (!kernel) return { status: "missing" };
  if (kernel.language !== "go") throw new Error(wrongKernel);
  const command = `%faultline_repeat ${JSON.stringify({ ...input, cell: cell.document.uri.toString() })}`;
  const never = new CancellationTokenSource(); // cancelling would interrupt the kernel
  /** @type {KernelReply | undefined} */
  let reply;
  try {
    for await (const { items } of kernel.executeCode(command, never.token))
      for (const item of items) if (item.mime === replyType) reply = JSON.parse(decode(item));
  } catch (error) {
    const advice =
      Object(error).name === "vscode.jupyter.apiAccessRevoked"
        ? "Faultline may not use the kernel. Allow it with the command “Jupyter: Manage Access To Jupyter Kernels”."
        : `The kernel has not answered: ${messageOf(error)}`;
    throw new Error(advice, { cause: error });
  } finally {
    never.dispose();
  }
  if (!reply) throw new Error(wrongKernel);
  return reply;
};

/** @type {Map<string, Promise<unknown>>} the latest request of each viewer, until it has ended */
const latest = new Map();

/**
 * Runs the cell's program again. The kernel takes such commands one after the other, so a request
 * waits here for the viewer's previous one, and is dropped if a newer one arrives meanwhile.
 * @type {(cell: NotebookCell, input: Input) => Promise<KernelReply>}
 */
export const repeat = (cell, input) => {
  const viewer = JSON.stringify([cell.document.uri.toString(), input.view, input.key]);
  /** @type {Promise<KernelReply>} */
  const reply = Promise.resolve(latest.get(viewer)).then(() =>
    latest.get(viewer) === ended ? send(cell, input) : { status: "aborted" },
  );
  /** @type {Promise<unknown>} */
  const ended = reply.catch(() => {}).then(() => latest.get(viewer) === ended && latest.delete(viewer));
  latest.set(viewer, ended);
  return reply;
};
