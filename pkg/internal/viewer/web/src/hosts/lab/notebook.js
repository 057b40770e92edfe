// What the live outputs of one notebook know about its kernel: which cells it has
// run, and how to ask it to run one's program again (pkg/lab/repeat).

import { CodeCell, isCodeCellModel } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { LiveCell } from "../../components/controls/live.js";
import { NotRun, replaced } from "../../errors.js";
import { markKey } from "../../components/outdated/origins.js";
import { sceneType } from "../../outputs.js";
import { outputsOf } from "./cells.js";
import { kernelAdvice } from "./course.js";
import { progressOf } from "./progress.js";
import { ask, isOurs } from "./request.js";
import { ended } from "./setup.js";
import { showExplanation } from "./explanation.js";
import { runAside, runInPlace } from "./waiting.js";

/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { ICellModel, ICodeCellModel } from "@jupyterlab/cells" */
/** @import { IOutput } from "@jupyterlab/nbformat" */
/** @import { Widget } from "@lumino/widgets" */
/** @import { Cell, Input, Output, Reply } from "../../host.js" */

const failure = "The cell has failed: read its message, fix it, and try again.";
const outputsClass = "faultline-outputs"; // by which components find their cell's outputs

/** @type {Map<NotebookPanel["context"], LiveNotebook>} the views of a notebook share its context */
const notebooks = new Map();
/** @type {WeakMap<object, {live: LiveCell, areas: Set<Widget>, isKept: () => Promise<boolean>}>} by the model of a cell's outputs */
const cells = new WeakMap();

/** @param {NotebookPanel} panel is a new view of a notebook */
export const watchNotebook = (panel) => {
  const { context } = panel;
  if (!notebooks.has(context)) {
    notebooks.set(context, new LiveNotebook(context));
    context.disposed.connect(() => notebooks.delete(context));
  }
  notebooks.get(context)?.panels.push(panel);
  const mark = () =>
    panel.content.widgets.forEach((cell) => cell instanceof CodeCell && cell.outputArea.addClass(outputsClass));
  context.model.cells.changed.connect(mark, panel); // the notebook has made the widgets by then
  mark();
};

/**
 * Returns the notebook that shows an element, among its cells or in the panel of Verdict. For
 * a view of a cell's output, it returns the notebook that was opened last.
 * @param {Element} element
 */
export const notebookAround = (element) => {
  const open = [...notebooks.values()].flatMap(({ panels }) => panels).filter(({ isDisposed }) => !isDisposed);
  return (open.find(({ node }) => node.contains(element)) ?? open.at(-1))?.content;
};

/** @param {object} outputs may be the model of a cell's outputs */
const findCell = (outputs) => {
  for (const [{ model }, notebook] of cells.has(outputs) ? [] : notebooks) {
    const cell = [...model.cells].filter(isCodeCellModel).find((cell) => cell.outputs === outputs);
    /** @type {Set<Widget>} */
    const areas = new Set();
    if (cell)
      cells.set(outputs, {
        live: new LiveCell(adapt(notebook, cell, areas)),
        areas,
        isKept: () => notebook.isKept(cell),
      });
  }
  return cells.get(outputs);
};

/** @param {Widget} renderer */
const entryOf = (renderer) => {
  let area = renderer.parent;
  while (area && !area.hasClass("jp-OutputArea")) area = area.parent;
  const cell = area && "model" in area ? findCell(Object(area.model)) : undefined;
  if (!area || !cell) return undefined;
  area.addClass(outputsClass);
  cell.areas.add(area);
  return cell;
};

/**
 * Returns the cell that an output belongs to, in a notebook or in a view of that cell's output. It returns undefined elsewhere.
 * @param {Widget} renderer
 */
export const cellOf = (renderer) => entryOf(renderer)?.live;

/**
 * Reports whether the kernel still has the program of an output, which it has run before the page was loaded.
 * @param {Widget} renderer
 */
export const isKept = async (renderer) => Boolean(await entryOf(renderer)?.isKept());

/** @type {(cell: ICodeCellModel, outputs: Output[]) => void} The outputs must come from the reader's own kernel. */
const replaceOutputs = (cell, outputs) => {
  if (cell.isDisposed) return;
  const { outputs: shown, sharedModel } = cell;
  // JupyterLab does not pass shown.remove on to the model that is saved, but it does the reverse.
  if (shown.length > outputs.length) sharedModel.updateOutputs(outputs.length, shown.length, []);
  // add would append text to an earlier stream that it remembers, so it only makes room.
  while (shown.length < outputs.length) shown.add({ output_type: "display_data", data: {}, metadata: {} });
  outputs.forEach((output, i) => shown.set(i, /** @type {IOutput} */ (output)));
  // Trust comes last, or it would run the scripts of the saved outputs. It draws all outputs
  // again, which a scene would take for another move, and a scene needs no trust.
  if (!cell.trusted && !outputs.some(({ data = {} }) => sceneType in data)) cell.trusted = true;
};

/** @type {(notebook: LiveNotebook, cell: ICodeCellModel, areas: Set<Widget>) => Cell} */
const adapt = (notebook, cell, areas) => {
  const { id } = cell;
  return {
    id,
    progress: progressOf(notebook.context, cell),
    areas: () => [...areas].filter(({ isDisposed }) => !isDisposed).map(({ node }) => node),
    outputs: () => (cell.isDisposed ? [] : outputsOf(cell).map(({ data }) => data)),
    replaceOutputs: (outputs) => replaceOutputs(cell, outputs),
    showExplanation: (isOpen) => notebook.panels.forEach((panel) => showExplanation(panel, id, isOpen)),
    repeat: (input) => notebook.repeat(cell, input),
    hasRun: () => notebook.hasRun(cell),
    offer: () => "Run this cell",
    run: () => notebook.run(cell),
    prepare: () => notebook.prepare(cell),
    settled: () => notebook.settled(cell),
    onExecute: (listener) =>
      notebook.addEventListener("execute", (event) => /** @type {CustomEvent} */ (event).detail === id && listener()),
  };
};

/** Dispatches "execute" with the id of a cell that is sent to the kernel, and loses its outputs. */
class LiveNotebook extends EventTarget {
  /** @type {NotebookPanel[]} the views, including closed ones */
  panels = [];
  /** @type {Set<string>} the ids of the cells that this kernel has been given */
  #given = new Set();
  /** @type {Map<string, string>} the id of each cell's latest execute_request */
  #latest = new Map();
  /** @type {Map<string, {cell: string, done: Promise<void>, finish: () => void}>} executions without a reply, by message id */
  #executing = new Map();
  #context;

  /** @param {NotebookPanel["context"]} context */
  constructor(context) {
    super();
    this.#context = context;
    const { sessionContext } = context;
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

  get context() {
    return this.#context;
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
      this.#latest.set(metadata.cellId, header.msg_id);
      if (!metadata.faultlineAside) this.dispatchEvent(new CustomEvent("execute", { detail: metadata.cellId }));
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

  /** @param {ICellModel} cell */
  hasRun(cell) {
    return this.#given.has(cell.id);
  }

  /** @param {ICodeCellModel} cell */
  async isKept(cell) {
    await this.#context.sessionContext.ready;
    if (cell.isDisposed || !cell.executionCount) return false;
    return this.repeat(cell, { values: {}, positions: {}, probe: true }).then(
      () => true,
      () => false,
    );
  }

  /**
   * Resolves when the cell is not executing, so that its outputs may be replaced.
   * @param {ICodeCellModel} cell
   */
  async settled(cell) {
    for (const execution of this.#executing.values()) {
      if (execution.cell === cell.id) await execution.done;
    }
  }

  async #ready() {
    await ended("tour"); // the kernel would wait too, but with a notice in place of the cell's outputs
    await this.#context.sessionContext.ready;
  }

  /** @param {ICodeCellModel} cell */
  async run(cell) {
    const { sessionContext } = this.#context;
    await this.#ready();
    const content = this.panels.find(({ isDisposed }) => !isDisposed)?.content;
    if (!content) throw new Error("The notebook has been closed.");
    const widget = content.widgets.find(({ model }) => model === cell);
    if (!(widget instanceof CodeCell)) return;
    if (!(await runInPlace(widget, () => NotebookActions.runCells(content, [widget], sessionContext))))
      throw new Error(failure);
  }

  /**
   * Gives the kernel the cell's program. The outputs stay, unless the cell fails or they are from older code.
   * @param {ICodeCellModel} cell
   */
  async prepare(cell) {
    const { sessionContext } = this.#context;
    await this.#ready();
    if (cell.isDisposed || this.hasRun(cell)) return; // the reader may have run it meanwhile
    if (sessionContext.hasNoKernel) await sessionContext.startKernel();
    const kernel = await this.#ourKernel(),
      wasOutOfDate = Boolean(cell.getMetadata(markKey));
    const result = await runAside(cell, kernel, (request) => this.#latest.get(cell.id) === request);
    if (!result) return;
    if (result.outputs.length > 0 && (wasOutOfDate || !result.succeeded)) replaceOutputs(cell, result.outputs);
    if (!result.succeeded) throw new Error(failure);
  }

  async #ourKernel() {
    const { sessionContext } = this.#context;
    const kernel = sessionContext.session?.kernel;
    if (kernel && (await isOurs(kernel))) return kernel;
    throw new Error(`Controls need Faultline's kernel. ${kernelAdvice(sessionContext)}`);
  }

  /**
   * Runs the cell's program again. It rejects with NotRun, with an AbortError if a
   * newer request has replaced this one, or with an error that is meant for the reader.
   * @param {ICodeCellModel} cell
   * @param {Input & {probe?: boolean}} input
   * @returns {Promise<Reply>}
   */
  async repeat(cell, input) {
    const execution = this.#latest.get(cell.id);
    await this.settled(cell);
    if (!this.#context.sessionContext.session?.kernel) throw new NotRun();
    const kernel = await this.#ourKernel();
    const { id, executionCount } = cell;
    const reply = await ask(kernel, "faultline_repeat_request", { ...input, cell: id, count: executionCount ?? 0 });
    if (reply.status === "aborted") throw replaced();
    if (reply.status === "missing") {
      // If the cell has been run meanwhile, the reply is about its earlier program.
      if (this.#latest.get(id) === execution) this.#given.delete(id);
      throw new NotRun();
    }
    // eslint-disable-next-line no-control-regex -- the kernel's messages have colour codes
    if (reply.status !== "ok") throw new Error(reply.evalue?.replace(/\x1b\[[\d;]*m/g, ""));
    this.#given.add(id);
    return reply;
  }
}
