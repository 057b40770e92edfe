// Tells the reader, also through a screen reader, that a cell is running with a new choice.

import { html } from "../../dom.js";

const quick = 100; // milliseconds; the text would only flicker for a result that arrives sooner

export class RunStatus {
  node = html("span", { class: "faultline-status", role: "status" });
  /** @type {Promise<void> | undefined} */
  #work;

  /** Shows that the work is running, until it ends or clear is called. @param {Promise<void>} work */
  async follow(work) {
    this.#work = work;
    const timer = setTimeout(
      () => this.#work === work && this.#show("Running… The result below is out of date.", true),
      quick,
    );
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
