// The status bar item that says whether the student's work is at risk.

import { html } from "../../dom.js";
import { plural } from "../../plural.js";
import { root } from "./root.js";
import { countNotDownloaded, hasNewBets } from "./downloads.js";
import { dismiss, isWebKit, notify } from "./notices.js";

const remindedKey = `faultline-reminded ${root.pathname}`;

export class WorkStatus {
  node = html("button");
  #persistent = false;
  #asked = false;
  #count = 0;
  #hasNewBets = false;
  #timer = 0;
  #store;
  #actions;

  /**
   * @param {import("./store.js").Store} store
   * @param {Record<string, () => unknown>} save the button that saves all work
   * @param {Record<string, () => unknown>} load the button that loads it
   */
  constructor(store, save, load) {
    this.#store = store;
    this.#actions = save;
    this.node.className = "faultline-work jp-StatusBar-TextItem";
    this.node.addEventListener("click", () => notify("work", this.#explanation(), { ...save, ...load }));
    store.addEventListener("change", () => this.update());
    store.addEventListener("full", () => {
      notify("full", this.#explanation(), save);
      this.#draw();
    });
    addEventListener("storage", () => this.update()); // another tab has downloaded something
    addEventListener("focus", () => this.update());
    navigator.storage?.persisted?.().then((persistent) => {
      this.#persistent = persistent;
    });
    this.#draw();
    this.update();
  }

  /** Counts the changes again, once a burst of writes is over. */
  update() {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(async () => {
      this.#count = await countNotDownloaded(this.#store);
      this.#hasNewBets = hasNewBets();
      if (!this.#store.full) dismiss("full");
      this.#draw();
      if ((this.#count > 0 || this.#hasNewBets) && !this.#asked) this.#askToPersist();
    }, 500);
  }

  /** Safari's seven days apply whatever it answers about persistence. */
  get #mayDiscard() {
    return isWebKit || !this.#persistent;
  }

  /** Asks only once there is work to keep, because Firefox passes the question on to the student. */
  async #askToPersist() {
    this.#asked = true;
    const answer = navigator.storage?.persist?.().then((persistent) => {
      this.#persistent = persistent;
      this.#draw();
    });
    await Promise.race([answer, new Promise((resolve) => setTimeout(resolve, 1000))]);
    const today = new Date().toDateString();
    if (!this.#mayDiscard || this.#store.full || localStorage.getItem(remindedKey) === today) return;
    notify("work", this.#explanation(), this.#actions, { waits: true });
    localStorage.setItem(remindedKey, today);
  }

  #explanation() {
    if (this.#store.full) {
      return (
        "The browser's storage is full, so your latest changes exist only in this tab. Save all your work to a file now. " +
        "Then free some disk space or delete files that you no longer need; the page keeps trying to store your changes."
      );
    }
    const risk = isWebKit
      ? "Safari, like all browsers on an iPhone or iPad, deletes it after seven days without a visit to this site."
      : this.#persistent
        ? "It is deleted if you clear the browser's data."
        : "The browser may discard it when the disk is nearly full, and does so when you clear its data or close a private window.";
    return `Your work is stored only in this browser. ${risk} Save it to a file at the end of each session.`;
  }

  #draw() {
    const count = this.#count,
      { full } = this.#store;
    const withoutFiles = this.#hasNewBets ? "Progress not downloaded" : "My work",
      changes = count === 0 ? withoutFiles : `${plural(count, "changed file")} not downloaded`;
    const risk = !this.#mayDiscard ? "" : isWebKit ? " (Safari keeps it 7 days)" : " (the browser may discard it)";
    this.node.textContent = full
      ? "Not saved: the browser's storage is full"
      : changes + (count > 1 ? risk.replace(" it", " them") : risk);
    this.node.title = this.#explanation();
    this.node.classList.toggle("faultline-at-risk", full || count > 0 || this.#hasNewBets);
  }
}
