// The Cell of VS Code. Only the extension that owns a kernel may replace a cell's outputs. So one
// element draws all outputs of a live cell, style.css hides VS Code's own, and the file keeps
// the outputs of the cell's last execution.

import { LiveCell } from "../../../components/controls/live.js";
import { html } from "../../../dom.js";
import { NotRun, replaced } from "../../../errors.js";
import { Slot, withoutColours } from "./slot.js";

/** @import { Cell, Input, Output } from "../../../host.js" */
/** @import { Call, CellState } from "../types.js" */
/** @import { Surroundings } from "./slot.js" */

/** @implements {Cell} */
export class NotebookCell {
  area = html("div", { class: "faultline-outputs" });
  /** @type {Slot[]} */
  #slots = [];
  /** @type {(() => void)[]} */
  #listeners = [];
  #state;
  #call;
  /** @type {Surroundings} */
  #surroundings;

  /** @param {CellState} state @param {Call} call @param {Surroundings} surroundings */
  constructor(state, call, surroundings) {
    this.#state = { ...state, outputs: /** @type {CellState["outputs"]} */ ([]) };
    this.#call = call;
    this.id = state.id;
    const progress = new Map(Object.entries(state.progress));
    /** @type {Cell["progress"]} */
    this.progress = {
      get: (question) => progress.get(question),
      set: (question, value) => {
        progress.set(question, value);
        call("keepProgress", state.uri, Object.fromEntries(progress)).catch(() => {}); // the page still has it
      },
    };
    this.#surroundings = { ...surroundings, cell: new LiveCell(this) };
  }

  /**
   * Follows the cell in the notebook. Outputs that have not changed there stay as the reader has left them.
   * @param {CellState} state
   */
  follow(state) {
    let before = this.#state.outputs;
    this.#state = state;
    if (before.length > 0 && before[0].id !== state.outputs[0]?.id) {
      for (const listener of this.#listeners) listener();
      this.replaceOutputs((before = []));
    }
    if (state.outputs.length < before.length) this.#keep(state.outputs.length);
    state.outputs.forEach((output, i) => JSON.stringify(output) === JSON.stringify(before[i]) || this.#show(output, i));
  }

  /** @type {(output: Output, index: number) => void} */
  #show(output, index) {
    if (!this.#slots[index]) this.area.append((this.#slots[index] = new Slot(this.#surroundings)).node);
    this.#slots[index].show(output);
  }

  /** @param {number} count */
  #keep(count) {
    for (const slot of this.#slots.splice(count)) {
      slot.dispose();
      slot.node.remove();
    }
  }

  /** @param {Output[]} outputs */
  replaceOutputs(outputs) {
    this.#keep(outputs.length);
    outputs.forEach((output, i) => this.#show(output, i));
  }

  areas() {
    return [this.area];
  }

  outputs() {
    return this.#slots.map(({ data }) => data);
  }

  /** @param {Input} input */
  async repeat(input) {
    const reply = await this.#call("repeat", this.#state.uri, input);
    if (reply.status === "aborted") throw replaced();
    if (reply.status === "missing") throw new NotRun();
    if (reply.status !== "ok") throw new Error(withoutColours(reply.evalue ?? ""));
    return reply;
  }

  hasRun() {
    return this.#state.hasRun;
  }

  offer() {
    return "Run this cell";
  }

  async run() {
    this.follow(await this.#call("run", this.#state.uri));
  }

  // The kernel answers a repeat only after the executions before it.
  async settled() {}

  /** @param {() => void} listener */
  onExecute(listener) {
    this.#listeners.push(listener);
  }
}
