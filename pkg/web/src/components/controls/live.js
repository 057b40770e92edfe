// A cell with live outputs: the values of its controls, and replacing its outputs.

import { isAborted } from "../../errors.js";
import { controlType, parse } from "../../outputs.js";
import { Latest } from "./latest.js";

/** @import { Cell, Output } from "../../host.js" */
/** @import { Program } from "../cluster/types.js" */
/** @typedef {{kind: string, label: string, options: string[], chosen: number, multiline?: boolean}} Control */

export class LiveCell {
  /** @type {Map<string, string>} what the reader has chosen since the cell was run, by label */
  chosen = new Map();
  /** @type {Map<string, Latest>} by the key of a viewer; "" is for the controls */
  #queues = new Map();
  #executions = 0;
  #cell;

  /** @param {Cell} cell */
  constructor(cell) {
    this.#cell = cell;
    cell.onExecute(() => {
      this.#executions++;
      this.chosen.clear();
      this.#showState("");
      cell.area.style.minHeight = "";
    });
  }

  /** Returns the label of a button that calls activate. */
  offer() {
    return this.#cell.offer();
  }

  /** Runs what is needed, and then restores the controls to where they are now. */
  async activate() {
    const values = this.#values();
    await this.#cell.run();
    const initial = this.#values();
    for (const [label, option] of Object.entries(values)) {
      if (initial[label] !== option) this.chosen.set(label, option);
    }
    if (this.chosen.size > 0) await this.update();
  }

  /** Runs the program with the chosen values, and replaces the cell's outputs. */
  update() {
    return this.#queue("").run(async () => {
      await this.#cell.settled();
      const executions = this.#executions,
        started = performance.now();
      this.#showState("computing");
      try {
        const { outputs = [] } = await this.#cell.repeat({ values: this.#values() });
        if (executions !== this.#executions) return;
        this.#replace(outputs);
        this.#showState("");
        performance.measure("faultline-repeat", { start: started });
        performance.clearMeasures("faultline-repeat"); // an observer has seen it
      } catch (error) {
        if (executions === this.#executions && !isAborted(error)) this.#showState("stale");
        throw error;
      }
    });
  }

  /**
   * Returns the program as the viewer with this key sees it. It answers for the controls' values that are shown.
   * @param {string} key
   * @returns {Program}
   */
  programOf(key) {
    return {
      ask: (question) =>
        this.#queue(key).run(async () => {
          const { answer = "null" } = await this.#cell.repeat({ values: this.#shownValues(), key, question });
          return JSON.parse(answer);
        }),
      live: () => this.#cell.hasRun(),
      offer: () => this.offer(),
      activate: () => this.activate(),
    };
  }

  /** @param {string} key */
  #queue(key) {
    const queue = this.#queues.get(key) ?? new Latest();
    this.#queues.set(key, queue);
    return queue;
  }

  #shownValues() {
    /** @type {Control[]} */
    const controls = this.#cell
      .outputs()
      .filter((data) => controlType in data)
      .map((data) => parse(data[controlType]));
    return Object.fromEntries(controls.map(({ label, options, chosen }) => [label, options[chosen]]));
  }

  #values() {
    return { ...this.#shownValues(), ...Object.fromEntries(this.chosen) };
  }

  /** @param {"" | "computing" | "stale"} state dims outputs that do not match the controls */
  #showState(state) {
    this.#cell.area.dataset.faultlineState = state;
  }

  /**
   * What precedes the first control cannot depend on it, and may include the kernel's warnings, so it stays.
   * @param {Output[]} outputs
   */
  #replace(outputs) {
    const { area } = this.#cell;
    const shown = this.#cell.outputs().findIndex((data) => controlType in data),
      fresh = outputs.findIndex(({ data = {} }) => controlType in data);
    area.style.minHeight = `${area.offsetHeight}px`; // a shorter result must not scroll the notebook
    this.#cell.replaceOutputs(Math.max(shown, 0), outputs.slice(Math.max(fresh, 0)));
  }
}
