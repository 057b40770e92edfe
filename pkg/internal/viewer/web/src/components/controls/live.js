// A cell with live outputs: the values of its controls, and replacing its outputs. All views of
// a cell share one LiveCell, and all of its outputs always come from one run of its program.

import { isAborted, NotRun } from "../../errors.js";
import { controlType, parse } from "../../outputs.js";
import { withSceneInPlace } from "./arrange.js";
import { Latest } from "./latest.js";

/** @import { Bundle, Cell, Input, Output } from "../../host.js" */
/** @import { Program } from "../cluster/types.js" */
/** @typedef {{kind: string, label: string, options: string[], chosen: number, multiline?: boolean, die?: boolean}} Control */

/**
 * Returns the controls among a cell's outputs, each with the index of its output.
 * @type {(outputs: Bundle[]) => (Control & {output: number})[]}
 */
const controlsIn = (outputs) =>
  outputs.flatMap((data, output) => (controlType in data ? [{ ...parse(data[controlType]), output }] : []));

export class LiveCell {
  /** @type {Map<string, string>} what the reader has chosen and the outputs do not show yet, by label */
  chosen = new Map();
  /** Whether the reader has moved a control since the cell was executed. */
  isMoved = false;
  /** @type {import("../scene/types.js").Move | undefined} a move that the scene of the current execution should make */
  move;
  /** @type {Map<string, Latest>} by a viewer's view and key; "" is for the controls */
  #queues = new Map();
  /** @type {Map<string, NonNullable<Program["memory"]>>} by a viewer's key */
  #memories = new Map();
  /** Counts executions and repeats as they start. A result is dropped if a later one is shown already. */
  #runs = 0;
  #shownRun = 0;
  /** @type {{label: string, released: Promise<unknown>} | undefined} */
  #drag;
  /** @type {Promise<void> | undefined} the execution that a move has started, which later moves wait for */
  #starting;
  #cell;

  /** @param {Cell} cell */
  constructor(cell) {
    this.#cell = cell;
    this.progress = cell.progress;
    this.showExplanation = (/** @type {boolean} */ isOpen) => cell.showExplanation?.(isOpen);
    /** Whether the cell searches a lesson's claim, so that its choice offers rules and assumptions to drop. */
    this.isClaim = Boolean(cell.id?.startsWith("claim"));
    this.hasProgram = cell.isLive !== false;
    cell.onExecute(() => {
      this.#shownRun = ++this.#runs;
      this.chosen.clear();
      this.isMoved = false;
      this.#showState("");
      for (const area of cell.areas()) area.style.minHeight = "";
    });
  }

  /** Returns the label of a button that calls activate. */
  offer() {
    return this.#cell.offer();
  }

  /**
   * Runs what is needed, and then restores the controls to where they are now.
   * @param {LiveCell["move"]} [move] has been refused, because the cell had not been run
   */
  async activate(move) {
    const values = this.#values();
    this.move = move;
    await this.#cell.run().catch((error) => {
      this.move = undefined;
      throw error;
    });
    const initial = this.#values();
    for (const [label, option] of Object.entries(values)) {
      if (initial[label] !== option) this.chosen.set(label, option);
    }
    if (this.chosen.size === 0) return;
    const work = this.update();
    for (const [label, option] of this.chosen) this.#tellControls(label, option, work);
    await work;
  }

  /**
   * Notes that the reader holds a slider. Outputs that would take it away wait for its release.
   * @type {(label: string, released: Promise<unknown>) => void}
   */
  hold(label, released) {
    const drag = (this.#drag = { label, released });
    released.then(() => this.#drag === drag && (this.#drag = undefined));
  }

  /**
   * Moves a control in all views of the cell, and runs the program with the new value. Each view reports a failure.
   * It executes a cell that has not been run, so call it only for something that the reader has done.
   * @type {(label: string, option: string) => Promise<void>}
   */
  choose(label, option) {
    this.chosen.set(label, option);
    this.isMoved = true;
    const work = this.follow();
    this.#tellControls(label, option, work);
    return work;
  }

  /** Brings the outputs up to date with the controls, after executing the cell if its program is missing. */
  async follow() {
    try {
      if (!this.#starting) return await this.update();
    } catch (error) {
      if (!(error instanceof NotRun)) throw error;
    }
    this.#showState("computing");
    await (this.#starting ??= this.#start());
    if (this.chosen.size > 0) await this.update();
  }

  async #start() {
    try {
      if (this.#cell.prepare) return await this.#cell.prepare();
      await this.#drag?.released; // an ordinary execution takes the slider away
      await this.activate();
    } catch (error) {
      this.#showState(this.chosen.size > 0 ? "stale" : "");
      throw error;
    } finally {
      this.#starting = undefined;
    }
  }

  /** Forgets the choices for which the program has failed, so that the outputs count as up to date again. */
  revert() {
    this.chosen.clear();
    this.#showState("");
  }

  /** @type {(label: string, option: string, work: Promise<void>) => void} */
  #tellControls(label, option, work) {
    for (const area of this.#cell.areas())
      for (const control of area.querySelectorAll(".faultline-control"))
        control.dispatchEvent(new CustomEvent("faultline-chosen", { detail: { label, option, work } }));
  }

  /** Runs the program with the chosen values, and replaces the cell's outputs. */
  update() {
    return this.#queue("").run(async () => {
      await this.#cell.settled();
      const run = ++this.#runs,
        started = performance.now(),
        values = this.#values();
      this.#showState("computing");
      try {
        const { outputs = [] } = await this.#cell.repeat(this.#input(values));
        const arranged = withSceneInPlace(this.#cell.outputs(), outputs);
        if (!arranged && this.#displacesDrag(outputs)) await this.#drag?.released;
        if (run < this.#shownRun) return;
        this.#shownRun = run;
        this.#replace(arranged ?? outputs, values);
        if (run === this.#runs) this.#showState("");
        performance.measure("faultline-repeat", { start: started });
        performance.clearMeasures("faultline-repeat"); // an observer has seen it
      } catch (error) {
        if (run !== this.#runs && !isAborted(error)) return; // the reader has moved on
        if (!isAborted(error)) this.#showState("stale");
        throw error;
      }
    });
  }

  /**
   * Returns the program as the viewer with this key sees it. It answers for the controls' values that are shown.
   * @param {string} key
   * @param {string} view tells apart the copies of a viewer in several views of the cell
   * @returns {Program}
   */
  programOf(key, view = "") {
    const memory = this.#memories.get(key) ?? {};
    this.#memories.set(key, memory);
    return {
      memory,
      values: () => this.#shownValues(),
      ask: (question) =>
        this.#queue(`${view} ${key}`).run(async () => {
          const input = { ...this.#input(this.#shownValues()), key, question, ...(view && { view }) };
          const { answer = "null" } = await this.#cell.repeat(input);
          return JSON.parse(answer);
        }),
      live: () => this.#cell.hasRun(),
      offer: () => this.offer(),
      activate: () => this.activate(),
      progress: this.progress,
    };
  }

  /** @param {string} key */
  #queue(key) {
    const queue = this.#queues.get(key) ?? new Latest();
    this.#queues.set(key, queue);
    return queue;
  }

  #shownValues() {
    const controls = controlsIn(this.#cell.outputs());
    return Object.fromEntries(controls.map(({ label, options, chosen }) => [label, options[chosen]]));
  }

  #values() {
    return { ...this.#shownValues(), ...Object.fromEntries(this.chosen) };
  }

  /** @type {(values: Record<string, string>) => Input} */
  #input(values) {
    const positions = controlsIn(this.#cell.outputs())
      .filter(({ kind, label, options }) => kind !== "text" && options.includes(values[label]))
      .map(({ label, options }) => [label, { index: options.indexOf(values[label]), of: options.length }]);
    return { values, positions: Object.fromEntries(positions) };
  }

  /** @param {"" | "computing" | "stale"} state dims outputs that do not match the controls */
  #showState(state) {
    for (const area of this.#cell.areas()) area.dataset.faultlineState = state;
  }

  /**
   * Reports whether these outputs have the slider that is being dragged at another index, where it gets a new element.
   * @param {Output[]} outputs
   */
  #displacesDrag(outputs) {
    const indexIn = (/** @type {Bundle[]} */ list) =>
      controlsIn(list).find(({ label }) => label === this.#drag?.label)?.output;
    return indexIn(this.#cell.outputs()) !== indexIn(outputs.map(({ data = {} }) => data));
  }

  /** @type {(outputs: Output[], values: Record<string, string>) => void} */
  #replace(outputs, values) {
    // The program has the last word: it may have moved a slider to its nearest stop.
    for (const { label } of controlsIn(outputs.map(({ data = {} }) => data)))
      if (this.chosen.get(label) === values[label]) this.chosen.delete(label);
    const areas = this.#cell.areas();
    // A shorter result must not scroll the notebook. A counterexample or a scene's
    // details would leave a whole screen blank, however.
    for (const area of areas)
      area.style.minHeight = area.querySelector(".fc-story, .fs-details > *") ? "" : `${area.offsetHeight}px`;
    const refocus = areas.map(keepFocus);
    this.#cell.replaceOutputs(outputs);
    for (const restore of refocus) restore();
  }
}

/**
 * Returns a function that gives the keyboard back to the control that has it now, if its element has been replaced by then.
 * @param {HTMLElement} area
 */
const keepFocus = (area) => {
  const focused = /** @type {HTMLInputElement | null} */ (area.querySelector(".faultline-control :focus")),
    label = focused?.closest("[aria-label]")?.getAttribute("aria-label"),
    caret = focused?.selectionStart;
  return () => {
    if (!focused || focused.matches(":focus")) return;
    const named = [...area.querySelectorAll(".faultline-control > [aria-label]")].find(
      (e) => e.getAttribute("aria-label") === label,
    );
    const input = /** @type {HTMLInputElement | undefined} */ (named?.querySelector("input:checked") ?? named);
    input?.focus({ preventScroll: true });
    if (typeof caret === "number") input?.setSelectionRange?.(caret, caret);
  };
};
