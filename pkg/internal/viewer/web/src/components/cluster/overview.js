// What the stage shows, in words for a screen reader.

import { html, setText } from "../../dom.js";

/** @import { Player } from "./player.js" */
/** @import { Run } from "./run.js" */
/** @import { Part } from "./types.js" */

const pause = 4000; // milliseconds between announcements while the run plays, so that each can be heard

/** @type {(run: Run, id: number, frame: number) => string} Names the processes that one cannot send to, if any. */
export const describeCuts = (run, id, frame) => {
  if (!run.cuts.at(frame)?.length) return "";
  const names = run.processes.filter((_, to) => to !== id && run.isCut(frame, id, to)).map(({ name }) => name);
  if (names.length === 0) return "";
  return `cannot reach ${names.length === run.processes.length - 1 ? "anybody" : names.join(" or ")}`;
};

/** Tells the states of all processes, and announces their changes while the viewer has the focus. @implements {Part} */
export class Overview {
  element = html("p", { class: "fc-overview", "aria-atomic": "true" });
  #toldAt = -Infinity;

  /** @param {Player} player @param {import("./stage.js").Stage} stage */
  constructor(player, stage) {
    this.player = player;
    this.stage = stage;
  }

  update() {
    const { playing, run } = this.player;
    if (playing && performance.now() < this.#toldAt + pause) return;
    this.#toldAt = performance.now();
    /** @type {Map<string, string[]>} by state */
    const names = new Map();
    run.processes.forEach(({ name }, id) => {
      const state = this.stage.states[id];
      names.set(state, [...(names.get(state) ?? []), name]);
    });
    const hasFocus = this.element.closest(".faultline-cluster:focus-within");
    this.element.setAttribute("aria-live", hasFocus ? "polite" : "off");
    setText(this.element, [...names].map(([state, group]) => `${group.join(", ")}: ${state}.`).join(" "));
  }
}
