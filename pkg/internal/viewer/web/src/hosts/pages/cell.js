// The Cell of a plain page or a slide. It makes the saved outputs interactive.

import { ControlView } from "../../components/controls/control.js";
import { LiveCell } from "../../components/controls/live.js";
import { showPicture } from "../../components/picture/picture.js";
import { showScene } from "../../components/scene/scene.js";
import { html, set } from "../../dom.js";
import { messageOf } from "../../errors.js";
import {
  clusterType,
  controlType,
  echartsType,
  narrowIn,
  parse,
  pictureType,
  sceneType,
  textOf,
} from "../../outputs.js";
import { Answers } from "./answers.js";
import { failToLoad, Programs } from "./programs.js";

/** @import { Bundle, Cell, Input, Output } from "../../host.js" */

/** Returns code or output as lines that can wrap, in the form that highlight.go writes. @param {string} source */
export const linesOf = (source) =>
  source.split(/^/m).flatMap((line) => {
    const [, indentation = "", text = "", end = ""] = /^([ \t]*)(.*)([^]*)/.exec(line) ?? [],
      tabs = indentation.split("\t").length - 1;
    return [
      indentation,
      html("span", { class: "line", style: `--tabs:${tabs};--spaces:${indentation.length - tabs}` }, text),
      end,
    ];
  });

const programs = new Programs();
const announcer = document.body.appendChild(html("div", { class: "announcer", role: "status" }));

/** Returns the address of an image that another library has drawn, or "". @param {Bundle} data */
const imageIn = (data) => {
  if (data["image/svg+xml"]) return `data:image/svg+xml,${encodeURIComponent(textOf(data["image/svg+xml"]))}`;
  return data["image/png"] ? `data:image/png;base64,${textOf(data["image/png"])}` : "";
};

/** @param {ParentNode & Node} place holds a picture as Go drew it */
const svgIn = (place) => new XMLSerializer().serializeToString(place.querySelector("svg") ?? place);

/** @param {Element} place holds a picture, and perhaps a template with its layout for a phone */
const narrowSVGIn = (place) => {
  const template = place.querySelector("template");
  return template ? svgIn(template.content) : undefined;
};

/** Shows a still picture until the reader starts the cluster, and then the viewer. A story starts by itself. */
class ClusterView {
  node = html("div");
  /** @type {{dispose(): void} | undefined} */
  #viewer;
  /** @type {Bundle} */
  #data = {};
  #started = false;
  /** Is set once the reader has pressed the button. A cluster that has only woken up keeps its author's pause. */
  #pressed = false;
  #problem = html("span", { role: "status" });
  #cell;

  /** @param {PageCell} cell */
  constructor(cell) {
    this.#cell = cell;
  }

  /** @param {Bundle} data */
  show(data) {
    this.#data = data;
    const { isLive, source, area } = this.#cell;
    if (this.#started || this.#hasStory || (isLive && source.isRequested(area))) this.start();
    else this.#showStill();
  }

  get #hasStory() {
    return Boolean(parse(this.#data[clusterType]).recording?.story);
  }

  #showStill() {
    const picture = html("div"),
      still = html("div", { class: "faultline-cluster fc-still" }, picture);
    showPicture(picture, textOf(this.#data["image/svg+xml"]));
    if (this.#cell.isLive || parse(this.#data[clusterType]).recording) {
      const start = html("button", { type: "button", class: "button primary start" }, "Start the simulation");
      still.prepend(start, this.#problem);
      still.addEventListener("click", () => {
        this.#pressed = true;
        if (!this.#started) this.start();
      });
    }
    this.node.replaceChildren(still);
  }

  async start() {
    const { isLive, area, live, source } = this.#cell;
    this.#started = true;
    this.#problem.replaceChildren();
    try {
      const [{ showCluster }] = await Promise.all([
        import("../../components/cluster/viewer.js").catch(failToLoad),
        isLive && !this.#hasStory && source.load(area),
      ]);
      const output = {
        data: parse(this.#data[clusterType]),
        svg: textOf(this.#data["image/svg+xml"]),
        started: this.#pressed,
      };
      this.#viewer = showCluster(this.node, output, {
        ...live.programOf(output.data.key),
        activate: () => this.start(),
      });
    } catch (error) {
      this.#started = false;
      if (!this.#problem.isConnected) this.#showStill();
      this.#problem.textContent = messageOf(error);
    }
  }

  /** Starts the cluster if that needs no download, or if told to download. @param {boolean} download */
  wake(download) {
    const { isLive, area, source } = this.#cell;
    if (!this.#started && isLive && (download || source.isRequested(area))) this.start();
  }

  dispose() {
    this.#viewer?.dispose();
  }
}

/** The place of one output. It keeps its view while the type of the output stays the same, so that a drag goes on. */
class Slot {
  /** @type {Bundle} */
  data = {};
  /** @type {ControlView | ClusterView | undefined} */
  view;

  /** @param {PageCell} cell @param {HTMLElement} node */
  constructor(cell, node) {
    this.cell = cell;
    this.node = node;
  }

  /** @param {Output} output */
  show({ data = {}, text = textOf(data["text/plain"]) }) {
    if ([controlType, clusterType].some((type) => type in data !== type in this.data)) {
      this.dispose();
      if (controlType in data) this.view = new ControlView(html("div"), () => this.cell.live);
      else if (clusterType in data) this.view = new ClusterView(this.cell);
      if (this.view) this.node.replaceChildren(this.view.node);
    }
    this.data = data;
    if (this.view) this.view.show(data);
    else if (sceneType in data) showScene(this.node, parse(data[sceneType]), this.cell.live);
    else if (data["image/svg+xml"] && (pictureType in data || echartsType in data))
      showPicture(this.node, textOf(data["image/svg+xml"]), narrowIn(data));
    else if (imageIn(data)) this.node.replaceChildren(html("img", { src: imageIn(data), alt: text }));
    else if (data["text/html"])
      this.node.replaceChildren(
        Object.assign(html("div", { class: "table", tabindex: 0 }), { innerHTML: data["text/html"] }),
      );
    else this.node.replaceChildren(html("pre", { tabindex: 0 }, ...(text ? linesOf(text) : [])));
    // A page turns the still picture into a chart of ECharts, and a slide does not.
    set(this.node, { "data-echarts": textOf(data[echartsType]) || undefined });
    if (!(echartsType in data)) return;
    this.node.dataset.description = text;
    this.node.dispatchEvent(new Event("faultline-chart", { bubbles: true }));
  }

  dispose() {
    if (this.view instanceof ClusterView) this.view.dispose();
    this.view = undefined;
  }
}

/** @implements {Cell} */
export class PageCell {
  /** @type {Slot[]} */
  #slots;

  /**
   * @param {HTMLElement} area holds the saved outputs
   * @param {Cell["progress"]} progress by default, it lasts as long as the page
   */
  constructor(area, progress = new Map()) {
    this.area = area;
    this.id = area.dataset.id;
    this.progress = progress;
    /** Whether the page has a program or answers for this cell. */
    this.isLive = "program" in area.dataset || "answers" in area.dataset;
    /** Provides the cell's new outputs. */
    this.source = "answers" in area.dataset ? new Answers() : programs;
    /** @type {LiveCell} */
    this.live = new LiveCell(this);
    this.#slots = [...area.children].map((child) => new Slot(this, /** @type {HTMLElement} */ (child)));
    for (const slot of this.#slots) {
      const { live, picture } = slot.node.dataset;
      const scene = slot.node.querySelector(":scope > script");
      if (scene) slot.show({ data: { [sceneType]: scene.textContent } });
      else if (live) slot.show({ data: { ...JSON.parse(live), "image/svg+xml": svgIn(slot.node) } });
      else if (picture !== undefined) showPicture(slot.node, svgIn(slot.node), narrowSVGIn(slot.node));
    }
    // The download begins with the first touch, such as a bet, before any control has moved. Its failure is reported when one moves.
    const load = (/** @type {Event} */ event) => {
      if (event instanceof KeyboardEvent && ["Tab", "Shift"].includes(event.key)) return; // the reader is only passing
      if (/** @type {Element} */ (event.target).closest(".faultline-control, .faultline-scene, .faultline-bet"))
        this.source.load(area).catch(() => {});
    };
    if (this.isLive) for (const type of ["pointerdown", "input", "keydown"]) area.addEventListener(type, load);
  }

  /** Starts the cell's clusters. @param {boolean} download says whether the program may be downloaded for that */
  wake(download) {
    for (const { view } of this.#slots) if (view instanceof ClusterView) view.wake(download);
  }

  outputs() {
    return this.#slots.map(({ data }) => data);
  }

  areas() {
    return [this.area];
  }

  /** @param {Output[]} outputs */
  replaceOutputs(outputs) {
    for (const slot of this.#slots.splice(outputs.length)) {
      slot.dispose();
      slot.node.remove();
    }
    outputs.forEach((output, i) => {
      this.#slots[i] ??= new Slot(this, this.area.appendChild(html("div", { class: "faultline-output" })));
      this.#slots[i].show(output);
    });
    if (!this.area.querySelector(".faultline-scene")) this.#announce(); // a scene tells its own outcome
  }

  /** Tells a screen reader that the outputs have followed the controls. */
  #announce() {
    const values = this.outputs()
      .flatMap((data) => parse(data[controlType]) ?? [])
      .map(({ label, options, chosen }) => `${label}: ${options[chosen]}`);
    announcer.textContent = `The result below is now for ${values.join(", ")}.`;
  }

  /** @param {boolean} isOpen */
  showExplanation(isOpen) {
    const text = this.area.closest("main > *")?.nextElementSibling;
    text?.querySelector(":scope.text > details:first-child")?.toggleAttribute("open", isOpen);
  }

  /** @param {Input} input */
  repeat(input) {
    return this.source.repeat(this.area, input);
  }

  // The program is built in advance, so the cell never has to execute.
  hasRun() {
    return true;
  }
  offer() {
    return "Try again";
  }
  async run() {}
  async settled() {}
  onExecute() {}
}
