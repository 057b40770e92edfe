// The view of nb.Slider, nb.Choice, nb.Text and nb.Die. Labels and options are always text.

import { button, html, set as setAttributes } from "../../dom.js";
import { isAborted, NotRun } from "../../errors.js";
import { controlType, parse } from "../../outputs.js";
import { RunStatus } from "./status.js";
import { textControl } from "./text.js";

/** @import { Bundle } from "../../host.js" */
/** @import { Control, LiveCell } from "./live.js" */
/** @typedef {{nodes: HTMLElement[], set: (index: number) => void}} Input */

const mostButtons = 6; // a choice with more options is a menu
let ids = 0;

/** @type {(control: Control, choose: (index: number) => void) => Input} */
const slider = ({ label, options }, choose) => {
  const range = html("input", { type: "range", min: "0", max: String(options.length - 1), "aria-label": label });
  const value = html("span", { class: "faultline-value", "aria-hidden": "true" });
  const set = (/** @type {number} */ index) => {
    range.value = String(index);
    value.textContent = options[index];
    range.setAttribute("aria-valuetext", options[index]);
  };
  range.addEventListener("input", () => {
    set(range.valueAsNumber);
    choose(range.valueAsNumber);
  });
  return { nodes: [range, value], set };
};

/** @type {typeof slider} */
const buttons = ({ label, options }, choose) => {
  const name = `faultline-choice-${++ids}`;
  const radios = options.map((_, index) => html("input", { type: "radio", name, onchange: () => choose(index) }));
  const group = html(
    "div",
    { class: "faultline-options", role: "radiogroup", "aria-label": label },
    ...radios.map((radio, index) => html("label", {}, radio, options[index])),
  );
  return {
    nodes: [group],
    set: (index) => {
      radios[index].checked = true;
    },
  };
};

/** @type {typeof slider} */
const menu = ({ label, options }, choose) => {
  /** @type {HTMLSelectElement} */
  const select = html(
    "select",
    { "aria-label": label, onchange: () => choose(select.selectedIndex) },
    ...options.map((option) => html("option", {}, option)),
  );
  return {
    nodes: [select],
    set: (index) => {
      select.selectedIndex = index;
    },
  };
};

/** Returns the value of a die that has been rolled. */
export const freshSeed = () => String(crypto.getRandomValues(new Uint32Array(1))[0]);

/** @type {(label: string, choose: (seed: string) => void) => {nodes: HTMLElement[], set: (seed: string) => void}} */
const die = (label, choose) => {
  const value = html("span", { class: "faultline-value" });
  return {
    nodes: [button("Roll", () => choose(freshSeed()), { "aria-label": `Roll ${label}` }), value],
    set: (seed) => value.replaceChildren(`seed ${seed}`),
  };
};

/** Resolves when the pointer is lifted, wherever that happens. */
const released = () =>
  new Promise((resolve) => {
    const listening = new AbortController();
    listening.signal.addEventListener("abort", resolve);
    for (const type of ["pointerup", "pointercancel"])
      window.addEventListener(type, () => listening.abort(), { capture: true, signal: listening.signal });
  });

export class ControlView {
  #cell;
  #message = html("div", { class: "faultline-message", role: "status" });
  #status = new RunStatus();
  #isChoice = false;
  #definition = "";
  /** @type {(option: string) => void} shows an option as the chosen one */
  #set = () => {};
  #label = "";

  /**
   * @param {HTMLElement} node
   * @param {() => LiveCell | undefined} cell returns the cell that the node is in by now, if any
   */
  constructor(node, cell) {
    this.node = node;
    this.#cell = cell;
    node.classList.add("faultline-control");
    node.addEventListener("faultline-chosen", (event) => {
      const { label, option, work } = /** @type {CustomEvent} */ (event).detail;
      if (label !== this.#label) return this.#status.clear(); // the earlier work has been replaced
      this.#set(option);
      this.markDropped();
      this.#say();
      this.#status.follow(work, this.#isChoice);
      this.#report(work, () => this.#choose(label, option));
    });
    node.addEventListener("pointerdown", ({ target }) => {
      if (/** @type {Element} */ (target).matches('[type="range"]')) this.#cell()?.hold(this.#label, released());
    });
    // JupyterLab would take the arrow keys to change the active cell.
    this.node.addEventListener(
      "keydown",
      (event) => /^(Arrow|Home|End|Page| )/.test(event.key) && event.stopPropagation(),
    );
  }

  /** @param {Bundle} data */
  show(data) {
    try {
      this.#show(parse(data[controlType]));
    } catch {
      this.#definition = "";
      this.node.textContent = "This control is damaged: run its cell again.";
    }
  }

  /** Marks the chosen option of a claim as switched off, unless it is the first, which keeps every rule. */
  markDropped() {
    if (!this.#cell()?.isClaim) return;
    for (const [index, option] of [...this.node.querySelectorAll('[type="radio"], option')].entries()) {
      const isOff = index > 0 && option.matches(":checked"),
        name = (option.closest("label") ?? option).textContent;
      setAttributes(option, { "data-off": isOff, "aria-label": isOff && `${name}, switched off` });
    }
  }

  /** @param {Control} control */
  #show(control) {
    const { kind, label, options, chosen, multiline } = control,
      definition = JSON.stringify([kind, label, control.die, kind === "text" ? multiline : options]);
    if (definition !== this.#definition) {
      // otherwise the element stays, because it may be being dragged or typed in
      this.#definition = definition;
      const { nodes, set } = this.#makeInput(control);
      this.#set = set;
      this.#label = label;
      this.#isChoice = kind === "choice";
      this.node.replaceChildren(
        html("span", { class: "faultline-label", "aria-hidden": "true" }, label),
        ...nodes,
        this.#status.node,
        this.#message,
      );
    }
    const wanted = this.#cell()?.chosen.get(label);
    this.#set(wanted !== undefined && (kind === "text" || options.includes(wanted)) ? wanted : options[chosen]);
    this.markDropped();
    this.node.classList.remove("faultline-placed"); // until a picture has a field for it again
    this.#message.replaceChildren();
  }

  /** @type {(control: Control) => {nodes: HTMLElement[], set: (option: string) => void}} */
  #makeInput(control) {
    const { kind, label, options } = control;
    if (control.die) return die(label, (seed) => this.#choose(label, seed));
    if (kind === "text")
      return textControl(
        control,
        (text) => this.#choose(label, text),
        (problem) => this.#say(html("pre", {}, problem)),
      );
    const input = kind === "slider" ? slider : options.length <= mostButtons ? buttons : menu;
    const { nodes, set } = input(control, (index) => this.#choose(label, options[index]));
    return { nodes, set: (option) => options.includes(option) && set(options.indexOf(option)) };
  }

  /** @type {(label: string, option: string) => Promise<void>} */
  async #choose(label, option) {
    const cell = this.#cell();
    if (!cell) return this.#say("Controls work only in a notebook's cell.");
    await cell.choose(label, option).catch(() => {}); // every view of the control reports the failure
  }

  /** @type {(work: Promise<void>, retry: () => void) => Promise<void>} */
  async #report(work, retry) {
    try {
      await work;
    } catch (error) {
      if (!(error instanceof Error) || isAborted(error)) return;
      if (error instanceof NotRun) this.#say(`${error.message} `, button("Try again", retry));
      else this.#say(html("pre", {}, error.message));
    }
  }

  /** @param {(Node | string)[]} content replaces the messages of all controls of the cell */
  #say(...content) {
    for (const message of this.node.closest(".faultline-outputs")?.querySelectorAll(".faultline-message") ?? [])
      message.replaceChildren();
    this.#message.replaceChildren(...content);
  }
}
