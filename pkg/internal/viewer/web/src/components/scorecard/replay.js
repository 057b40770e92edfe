// Shows one day of one trick on the stage, one report of a till after the other.

import { html, set, setText } from "../../dom.js";
import { reducedMotion } from "../cluster/player.js";
import { buttons } from "../cluster/widgets.js";
import { Chains } from "../scene/chains.js";
import { Stage } from "../scene/stage.js";

/** @import { Palette } from "../scene/cast.js" */
/** @import { ReplayData } from "./types.js" */

const reading = { least: 900, perWord: 170 }; // milliseconds for a caption
const untouchable = () => undefined;
const touch = { actor: untouchable, control: untouchable, slider: untouchable, flight: untouchable };

export class Replay {
  #stage = new Stage(touch);
  // The chains are not part of the stage, so that they can stand beside it.
  #chains = new Chains(touch);
  #ledgers = html("div", { class: "fs-ledgers" }, this.#chains.element, this.#chains.description);
  #resizes = new ResizeObserver(() => requestAnimationFrame(() => this.#drawChains()));
  #index = 0;
  #time = html("small");
  #text = html("span");
  #tools = html("div", { class: "fs-tools" });
  element = html(
    "div",
    { class: "fs-picture fs-replay" },
    this.#stage.element,
    this.#ledgers,
    html("p", { class: "fs-caption", role: "status" }, html("span", {}, this.#time, " ", this.#text)),
    this.#tools,
  );
  #timer = 0;
  #data;
  #palette;
  #chainStates;

  /** @param {ReplayData} data @param {Palette} palette */
  constructor(data, palette) {
    this.#data = data;
    this.#palette = palette;
    this.#chainStates = data.moments.map(({ chains = [] }) => chains);
    this.#stage.drawBackdrop("sea");
    this.#show(0, !reducedMotion());
    this.#resizes.observe(this.#ledgers);
  }

  #drawChains() {
    this.#chains.draw(this.#chainStates[this.#index], this.#chainStates, this.#palette, this.#ledgers.offsetWidth);
  }

  /** @type {(index: number, isPlaying: boolean) => void} */
  #show(index, isPlaying) {
    const { moments, layouts } = this.#data,
      { time, caption, cast } = moments[index],
      isLast = index === moments.length - 1;
    // A still picture is drawn at frame 0, so that frame gets all the places up to this moment.
    const places = layouts.map((layout) => ({
      ...layout,
      steps: layout.steps.filter(({ f }) => f <= index).map((step) => ({ ...step, f: 0 })),
    }));
    this.#stage.drawStill(cast, places, this.#palette);
    this.#index = index;
    this.#drawChains();
    setText(this.#time, time);
    this.#text.replaceChildren(...this.#palette.paint(caption));
    set(this.element, { "data-ended": isLast });
    buttons(this.#tools, [
      { label: "‹ Back", act: () => this.#show(Math.max(index - 1, 0), false) },
      isLast
        ? { key: "main", label: "↻ Play again", act: () => this.#show(0, !reducedMotion()) }
        : {
            key: "main",
            label: isPlaying ? "Pause" : "Next",
            act: () => this.#show(isPlaying ? index : index + 1, false),
          },
      ...(isLast ? [] : [{ label: "Skip to the end", act: () => this.#show(moments.length - 1, false) }]),
    ]);
    clearTimeout(this.#timer);
    if (!isPlaying || isLast) return;
    const duration = reading.least + reading.perWord * caption.split(" ").length;
    this.#timer = window.setTimeout(() => this.#show(index + 1, true), duration);
  }

  dispose() {
    clearTimeout(this.#timer);
    this.#resizes.disconnect();
    this.element.remove();
  }
}
