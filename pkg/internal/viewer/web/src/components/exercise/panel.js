// The drawer in which verdicts, hints and the list appear. It lies over the bottom of
// a notebook, so the notebook keeps its width and its toolbar.

import { button, html } from "../../dom.js";

/** @typedef {{node: HTMLElement, dispose(): void}} Rendered an output that the host has drawn */

export class Panel {
  #content = html("div", { class: "faultline-panel-content", tabindex: 0, "aria-live": "polite" }); // the tabindex lets it scroll by keyboard
  #shrink = button("Shrink", () => this.#setSmall(!this.#node.classList.contains("faultline-small")), {
    title: "Make room for the notebook",
  });
  /** @type {HTMLElement} */
  #node = html(
    "section",
    {
      id: "faultline-panel",
      class: "faultline-panel",
      "aria-label": "Verdict, hints and exercises",
      onfaultlinereveal: () => this.#setSmall(true), // the debugger has gone to a line of the notebook
      onkeydown: ({ key, defaultPrevented }) => key === "Escape" && !defaultPrevented && this.#close(),
    },
    html(
      "div",
      { class: "faultline-panel-tools" },
      this.#shrink,
      button("Close", () => this.#close()),
    ),
    this.#content,
  );
  /** @type {Rendered[]} */
  #renderers = [];
  /** @type {AbortController | undefined} */
  #running;
  /** @type {object | undefined} the notebook whose verdict the panel is waiting for */
  judged;
  #closed = () => {};
  #explain;

  /** @param {(error: unknown) => string} explain returns the message for work that has failed */
  constructor(explain) {
    this.#explain = explain;
  }

  /**
   * @param {HTMLElement} parent
   * @param {() => void} closed gives the keyboard back to the parent
   */
  open(parent, closed) {
    this.#closed = closed;
    if (this.#node.parentElement !== parent) parent.append(this.#node);
    this.#setSmall(false);
    this.#content.focus({ preventScroll: true });
  }

  /**
   * Shows what a piece of work gives, once it is done, or the message of its
   * error. What was under way before is ended.
   * @param {string} meanwhile
   * @param {(signal: AbortSignal) => Promise<(HTMLElement | Rendered)[]>} work
   * @param {object} [judged] is the notebook, if the work is its verdict
   */
  async fill(meanwhile, work, judged) {
    this.#running?.abort();
    this.judged = judged;
    const running = (this.#running = new AbortController());
    this.say(meanwhile);
    this.#node.setAttribute("aria-busy", "true");
    let content;
    try {
      content = await work(running.signal);
    } catch (error) {
      content = [html("p", { class: "faultline-problem" }, this.#explain(error))];
    }
    if (running.signal.aborted) return;
    this.judged = undefined;
    this.#node.removeAttribute("aria-busy");
    this.#show(content);
  }

  /** @param {string} text is shown in place of the content, while the work goes on */
  say(text) {
    this.#show([html("p", {}, text)]);
  }

  /** @param {(HTMLElement | Rendered)[]} content */
  #show(content) {
    for (const old of this.#renderers) old.dispose();
    this.#renderers = content.filter((part) => "node" in part);
    this.#content.replaceChildren(...content.map((part) => ("node" in part ? part.node : part)));
    this.#content.scrollTop = 0;
    const newHint = this.#content.querySelector(".faultline-new");
    this.#node.classList.toggle("faultline-half", Boolean(this.#content.querySelector(".faultline-hints")));
    const belowButtons = this.#shrink.getBoundingClientRect().bottom;
    if (newHint) this.#content.scrollTop = newHint.getBoundingClientRect().top - belowButtons;
  }

  /** @param {boolean} small */
  #setSmall(small) {
    this.#node.classList.toggle("faultline-small", small);
    this.#shrink.textContent = small ? "Expand" : "Shrink";
  }

  #close() {
    this.#running?.abort();
    this.judged = undefined;
    this.#show([]);
    this.#node.remove();
    this.#closed();
  }
}
