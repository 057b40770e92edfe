// What the live outputs of one notebook know about its kernel: which cells it has
// run, and how to ask it to run one's program again (pkg/internal/repeat).

import { CodeCell } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { KernelMessage } from "@jupyterlab/services";
import { LiveCell } from "../../components/controls/live.js";
import { NotRun, replaced } from "../../errors.js";

/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { IOutput } from "@jupyterlab/nbformat" */
/** @import { Widget } from "@lumino/widgets" */
/** @import { Cell, Input, Reply } from "../../host.js" */

/** @type {WeakMap<Widget, LiveNotebook>} by panel */
const notebooks = new WeakMap();
/** @type {WeakMap<CodeCell, LiveCell>} */
const cells = new WeakMap();

/**
 * Returns the cell that shows an output, or undefined outside a notebook.
 * @param {Widget} renderer
 */
export const cellOf = (renderer) => {
  /** @type {CodeCell | undefined} */
  let cell;
  for (let widget = renderer.parent; widget; widget = widget.parent) {
    if (widget instanceof CodeCell) cell = widget;
    const notebook = notebooks.get(widget);
    if (!notebook || !cell) continue;
    if (!cells.has(cell)) cells.set(cell, new LiveCell(adapt(notebook, cell)));
    return cells.get(cell);
  }
  return undefined;
};

/** @type {(notebook: LiveNotebook, cell: CodeCell) => Cell} */
const adapt = (notebook, cell) => {
  const { id, outputs: shown } = cell.model;
  return {
    area: cell.outputArea.node,
    outputs: () => Array.from({ length: shown.length }, (_, i) => shown.get(i).data),
    replaceOutputs: (from, outputs) => {
      if (cell.isDisposed) return;
      while (shown.length > from + outputs.length) shown.remove(shown.length - 1);
      // add would append text to an earlier stream that it remembers, so it only makes room.
      while (shown.length < from + outputs.length) shown.add({ output_type: "display_data", data: {}, metadata: {} });
      outputs.forEach((output, i) => shown.set(from + i, /** @type {IOutput} */ (output)));
    },
    repeat: (input) => notebook.repeat(cell, input),
    hasRun: () => notebook.hasRun(cell),
    offer: () => {
      const count = notebook.missing(cell).length;
      return count === 0
        ? "Run this cell"
        : `Run this cell and the ${count === 1 ? "cell" : `${count} cells`} above with its declarations`;
    },
    run: () => notebook.run(cell),
    settled: () => notebook.settled(cell),
    onExecute: (listener) =>
      notebook.addEventListener("execute", (event) => /** @type {CustomEvent} */ (event).detail === id && listener()),
  };
};

/** Dispatches "execute" with the id of a cell that is sent to the kernel. */
export class LiveNotebook extends EventTarget {
  /** @type {Set<string>} the ids of the cells that this kernel has been given */
  #given = new Set();
  /** @type {Map<string, {cell: string, done: Promise<void>, finish: () => void}>} executions without a reply, by message id */
  #executing = new Map();
  #panel;

  /** @param {NotebookPanel} panel */
  constructor(panel) {
    super();
    this.#panel = panel;
    notebooks.set(panel, this);
    const { sessionContext, content } = panel;
    // Components find their cell's outputs by this class.
    const mark = () =>
      content.widgets.forEach((cell) => cell instanceof CodeCell && cell.outputArea.addClass("faultline-outputs"));
    content.model?.cells.changed.connect(mark); // the notebook has made the widgets by then
    mark();
    const listen = () => sessionContext.session?.kernel?.anyMessage.connect((_, { msg }) => this.#hear(msg));
    listen();
    sessionContext.kernelChanged.connect(() => {
      this.#reset();
      listen();
    });
    sessionContext.statusChanged.connect((_, status) => {
      if (["restarting", "autorestarting", "dead"].includes(status)) this.#reset();
    });
  }

  /** @param {Content} message */
  #hear({ header, parent_header, metadata, content }) {
    if (header.msg_type === "execute_request" && metadata.cellId) {
      let finish = () => {};
      const done = new Promise((resolve) => {
        finish = () => resolve(undefined);
      });
      this.#executing.set(header.msg_id, { cell: metadata.cellId, done, finish });
      this.#given.add(metadata.cellId);
      this.dispatchEvent(new CustomEvent("execute", { detail: metadata.cellId }));
      return;
    }
    const execution = this.#executing.get(parent_header?.msg_id);
    if (execution && header.msg_type === "execute_reply" && content.status === "aborted")
      this.#given.delete(execution.cell);
    if (execution && header.msg_type === "status" && content.execution_state === "idle") {
      this.#executing.delete(parent_header.msg_id);
      setTimeout(execution.finish); // after JupyterLab has handled the cell's outputs
    }
  }

  #reset() {
    for (const { finish } of this.#executing.values()) finish();
    this.#executing.clear();
    this.#given.clear();
  }

  /** @param {CodeCell} cell */
  hasRun(cell) {
    return this.#given.has(cell.model.id);
  }

  /**
   * Resolves when the cell is not executing, so that its outputs may be replaced.
   * @param {CodeCell} cell
   */
  async settled(cell) {
    for (const execution of this.#executing.values()) {
      if (execution.cell === cell.model.id) await execution.done;
    }
  }

  /**
   * Returns the cells above this one that declare something and have not been run. A
   * notebook's metadata can say that each of its cells is a complete program.
   * @param {CodeCell} cell
   */
  missing(cell) {
    if (this.#panel.context.model.getMetadata("faultline_standalone_cells") === true) return [];
    const { widgets } = this.#panel.content;
    return widgets
      .slice(0, widgets.indexOf(cell))
      .filter(
        (above) =>
          above instanceof CodeCell &&
          !this.hasRun(above) &&
          /^(func|type|var|const|import)\b/m.test(above.model.sharedModel.getSource().split(/^%%/m)[0]),
      );
  }

  /**
   * Runs the cell after the declarations that it may need.
   * @param {CodeCell} cell
   */
  async run(cell) {
    const { content, sessionContext } = this.#panel;
    await sessionContext.ready;
    if (!(await NotebookActions.runCells(content, [...this.missing(cell), cell], sessionContext))) {
      throw new Error("A cell has failed: read its message above, fix it, and try again.");
    }
  }

  /**
   * Runs the cell's program again. It rejects with NotRun, with an AbortError if a
   * newer request has replaced this one, or with an error that is meant for the reader.
   * @param {CodeCell} cell
   * @param {Input} input
   * @returns {Promise<Reply>}
   */
  async repeat(cell, input) {
    await this.settled(cell);
    const kernel = this.#panel.sessionContext.session?.kernel;
    if (!kernel) throw new NotRun();
    if (!/faultline|in this page/i.test((await kernel.info).banner))
      throw new Error("Controls need Faultline's kernel, “Go (gonb)”.");
    const { id } = cell.model;
    // JupyterLab's types know only Jupyter's own messages, so ours takes the type of one of those.
    const request = KernelMessage.createMessage(
      /** @type {KernelMessage.IOptions<KernelMessage.IInfoRequestMsg>} */ (
        /** @type {unknown} */ ({
          msgType: "faultline_repeat_request",
          channel: "shell",
          session: kernel.clientId,
          content: { ...input, cell: id },
        })
      ),
    );
    const future = kernel.sendShellMessage(request, true);
    /** @type {Reply & {status: string, evalue?: string}} */
    const reply = await new Promise((resolve) => {
      future.onReply = ({ content }) => resolve(/** @type {any} */ (content));
      future.done.catch(() => resolve({ status: "missing" })); // the kernel has restarted
    });
    future.dispose(); // it would wait for a status message, which a repeat does not send
    if (reply.status === "aborted") throw replaced();
    if (reply.status === "missing") {
      this.#given.delete(id);
      throw new NotRun();
    }
    // eslint-disable-next-line no-control-regex -- the kernel's messages have colour codes
    if (reply.status !== "ok") throw new Error(reply.evalue?.replace(/\x1b\[[\d;]*m/g, ""));
    return reply;
  }
}
