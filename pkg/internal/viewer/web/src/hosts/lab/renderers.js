// Connects the components that show outputs to JupyterLab's registry of renderers. They are
// safe in notebooks that nobody trusts: they show texts and sanitised pictures, and run
// nothing until the reader asks.

import { Widget } from "@lumino/widgets";
import { ControlView } from "../../components/controls/control.js";
import { placeFields } from "../../components/controls/text.js";
import { showPicture } from "../../components/picture/picture.js";
import { html } from "../../dom.js";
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
import { downloadEChartsExtras } from "./course.js";
import { cellOf, isKept } from "./notebook.js";
import { reveal } from "./reveal.js";
import { ended, isPending } from "./setup.js";

/** @import { IRenderMime } from "@jupyterlab/rendermime-interfaces" */
/** @import { Bundle } from "../../host.js" */

class Picture extends Widget {
  /** @param {IRenderMime.IMimeModel} model */
  async renderModel({ data }) {
    this.addClass("faultline-chart");
    try {
      const fields = showPicture(this.node, textOf(data["image/svg+xml"]), narrowIn(data));
      // By then, this output is among the cell's others.
      queueMicrotask(() => {
        if (fields.length > 0) cellOf(this);
        placeFields(this.node, fields);
      });
    } catch (error) {
      this.node.textContent = `${textOf(data["text/plain"])} (The picture cannot be shown: ${messageOf(error)}.)`;
    }
  }
}

class ECharts extends Widget {
  /** @param {IRenderMime.IMimeModel} model */
  async renderModel({ data, trusted }) {
    this.addClass("faultline-echarts");
    if (await isPending("echarts")) {
      this.node.textContent = "This chart will appear as soon as set-up has downloaded the ECharts library.";
      await ended("echarts");
      this.node.textContent = "";
    }
    try {
      const { showCharts } = await import("../../components/echarts/renderer.js");
      await showCharts(
        this.node,
        textOf(data[echartsType]),
        textOf(data["text/plain"]),
        trusted,
        new URL("../echarts/", import.meta.url),
        downloadEChartsExtras,
      );
    } catch (error) {
      const still = html("div", { class: "faultline-chart" });
      this.node.replaceChildren(still, `The go-echarts chart cannot be shown: ${messageOf(error)}.`);
      if (data["image/svg+xml"]) showPicture(still, textOf(data["image/svg+xml"]));
    }
  }
}

class Control extends Widget {
  /** @type {ControlView} */
  #view = new ControlView(this.node, () => cellOf(this));

  /**
   * Makes the cell aware of this view of its outputs. The view has been drawn before it had a cell.
   * @override
   */
  onAfterAttach() {
    if (cellOf(this)) this.#view.markDropped();
  }

  /** @param {IRenderMime.IMimeModel} model */
  async renderModel({ data }) {
    this.#view.show(data);
  }
}

let viewers = 0;

class Cluster extends Widget {
  /** @type {{dispose(): void} | undefined} */
  #shown;
  #view = String(++viewers);

  /** @param {{data: Bundle}} model */
  async renderModel({ data }) {
    try {
      const { showCluster } = await import("../../components/cluster/viewer.js"); // by then, this widget is in its cell
      if (this.isDisposed) return;
      const output = {
        data: parse(data[clusterType]),
        svg: textOf(data["image/svg+xml"]),
        text: textOf(data["text/plain"]),
      };
      const { key } = output.data,
        program = key ? cellOf(this)?.programOf(key, this.#view) : undefined;
      const show = () => {
        const before = this.#shown;
        this.#shown = showCluster(this.node, output, program, (place) => reveal(this.node, place));
        before?.dispose();
        return this.#shown;
      };
      const shown = show();
      if (program && !program.live())
        isKept(this).then((kept) => kept && shown === this.#shown && !this.isDisposed && show());
    } catch (error) {
      this.node.textContent = `${textOf(data["text/plain"])} (The cluster cannot be shown: ${messageOf(error)}.)`;
    }
  }

  /** @override */
  dispose() {
    this.#shown?.dispose();
    super.dispose();
  }
}

class Scene extends Widget {
  /** @type {{dispose(): void} | undefined} */
  #shown;

  /** @param {IRenderMime.IMimeModel} model */
  async renderModel({ data }) {
    try {
      const { showScene } = await import("../../components/scene/scene.js"); // by then, this widget is in its cell
      const { offerSaving } = await import("../../components/explorer/explorer.js");
      offerSaving(async (...args) => (await import("../standalone/save.js")).savePage(...args));
      if (!this.isDisposed) this.#shown = showScene(this.node, parse(data[sceneType]), cellOf(this));
    } catch (error) {
      this.node.textContent = `${textOf(data["text/plain"])} (The scene cannot be shown: ${messageOf(error)}.)`;
    }
  }

  /** @override */
  dispose() {
    this.#shown?.dispose();
    super.dispose();
  }
}

/** @type {IRenderMime.IExtension[]} */
export const renderers = Object.entries({
  [pictureType]: Picture,
  [echartsType]: ECharts,
  [controlType]: Control,
  [clusterType]: Cluster,
  [sceneType]: Scene,
}).map(([type, Renderer]) => ({
  id: `faultline:${type}`,
  description: "Shows an output of Faultline.",
  rank: 0,
  dataType: "string",
  rendererFactory: { safe: true, mimeTypes: [type], defaultRank: 0, createRenderer: () => new Renderer() },
}));
