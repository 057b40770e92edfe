// Tells the reader, also through a screen reader, that a cell is running with a new value.

import { html } from "../../dom.js";

// The text would only flicker for a result that arrives within the delay, in milliseconds. A slider
// or a field asks for one result after another, and has little room beside it.
const forChoice = { delay: 100, text: "Running… The result below is out of date." },
  forOthers = { delay: 1000, text: "Running…" };

export class RunStatus {
  node = html("span", { class: "faultline-status", role: "status" });
  /** @type {Promise<void> | undefined} */
  #work;

  /**
   * Shows that the work is running, until it ends or clear is called.
   * @type {(work: Promise<void>, isChoice: boolean) => Promise<void>}
   */
  async follow(work, isChoice) {
    if (!this.node.classList.contains("faultline-running")) this.clear();
    this.#work = work;
    const { delay, text } = isChoice ? forChoice : forOthers,
      timer = setTimeout(() => this.#work === work && this.#show(text, true), delay);
    const succeeded = await work.then(
      () => true,
      () => false, // the control reports the failure
    );
    clearTimeout(timer);
    if (this.#work === work) this.#show(succeeded && this.node.textContent ? "Finished." : "");
  }

  clear() {
    this.#work = undefined;
    this.#show("");
  }

  /** @param {string} text */
  #show(text, isRunning = false) {
    this.node.textContent = text;
    this.node.classList.toggle("faultline-running", isRunning);
  }
}
