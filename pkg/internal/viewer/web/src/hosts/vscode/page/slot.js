// Draws one output with the component for its type.

import { showCluster } from "../../../components/cluster/viewer.js";
import { ControlView } from "../../../components/controls/control.js";
import { placeFields } from "../../../components/controls/text.js";
import { offerSaving } from "../../../components/explorer/explorer.js";
import { showPicture } from "../../../components/picture/picture.js";
import { showScene } from "../../../components/scene/scene.js";
import { html } from "../../../dom.js";
import { messageOf } from "../../../errors.js";
import { clusterType, controlType, narrowIn, parse, pictureType, sceneType, textOf } from "../../../outputs.js";

/** @import { LiveCell } from "../../../components/controls/live.js" */
/** @import { Bundle, Output, Reveal } from "../../../host.js" */

offerSaving(async (...args) => (await import("../../standalone/save.js")).savePage(...args));

/**
 * @typedef {object} Surroundings
 * @property {(place: HTMLElement, data: Bundle) => boolean} showOther draws a type that is not ours, and reports whether it could
 * @property {Reveal} reveal
 * @property {LiveCell} [cell]
 */

/** @param {string} text */
// eslint-disable-next-line no-control-regex -- the kernel's messages have colour codes
export const withoutColours = (text) => text.replace(/\x1b\[[\d;]*m/g, "");

let slots = 0;

/** The place of one output. It keeps its component while the type stays the same, so that a drag goes on. */
export class Slot {
  node = html("div", { class: "faultline-output" });
  /** @type {Bundle} */
  data = {};
  /** @type {string | undefined} */
  #type;
  #place = html("div");
  /** @type {ControlView | undefined} */
  #control;
  /** @type {{dispose(): void} | undefined} */
  #shown;
  #view = String(++slots);
  #surroundings;

  /** @param {Surroundings} surroundings */
  constructor(surroundings) {
    this.#surroundings = surroundings;
  }

  /** @param {Output} output */
  show({ data = {}, text = textOf(data["text/plain"]) }) {
    const type = [controlType, sceneType, clusterType, pictureType].find((type) => type in data);
    if (!type || type !== this.#type) {
      this.dispose();
      this.node.replaceChildren((this.#place = html("div")));
    }
    [this.data, this.#type] = [data, type];
    try {
      this.#draw(text);
    } catch (error) {
      this.#type = undefined;
      this.#place.replaceChildren(`This output cannot be shown (${messageOf(error)}). Run its cell again.`);
    }
  }

  /** @param {string} text */
  #draw(text) {
    const { data } = this,
      { cell, showOther, reveal } = this.#surroundings,
      place = this.#place,
      svg = textOf(data["image/svg+xml"]);
    if (this.#type === controlType) (this.#control ??= new ControlView(place, () => cell)).show(data);
    else if (this.#type === sceneType) this.#shown = showScene(place, parse(data[sceneType]), cell);
    else if (this.#type === clusterType) {
      const output = { data: parse(data[clusterType]), svg, text },
        { key } = output.data;
      this.#shown = showCluster(place, output, key ? cell?.programOf(key, this.#view) : undefined, reveal);
    } else if (svg) {
      place.classList.add("faultline-chart");
      placeFields(place, showPicture(place, svg, narrowIn(data)));
    } else if (!showOther(place, data)) place.append(html("pre", {}, withoutColours(text)));
  }

  dispose() {
    this.#shown?.dispose();
    this.#shown = this.#control = undefined;
  }
}
