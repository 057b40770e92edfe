// Shows an output of pkg/nb/echarts. This module and the ECharts library are
// loaded when the first such output appears.
//
// A chart is drawn in a sandboxed frame that cannot reach JupyterLab or load
// anything. In a notebook that is not trusted, the frame also runs none of the
// notebook's JavaScript: the options are disarmed first, and the frame's content
// security policy allows neither eval nor inline handlers.

import program from "script:./frame.js";
import { html } from "../../dom.js";
import { disarm } from "./disarm.js";
import { libraryFiles, pixels } from "./library.js";

/** @typedef {{ id: string, width: string, height: string, theme: string, renderer: string, option: any, script?: string, fit?: boolean }} Drawing */
/** @typedef {{ charts: Drawing[], needs?: string[], scripts?: string[] }} ChartDocument */

const optional = new Map([
  ["gl", "echarts-gl.min.js"],
  ["liquidfill", "echarts-liquidfill.min.js"],
  ["wordcloud", "echarts-wordcloud.min.js"],
  ["world", "world.json"],
]);
const trustIt = "run the cell, or choose Trust Notebook in the command palette";

/** @type {Map<string, Promise<string>>} */
const loaded = new Map();

/** @type {(name: string, library: URL) => Promise<string>} */
const load = (name, library) => {
  const text =
    loaded.get(name) ??
    fetch(new URL(name, library)).then((response) => {
      if (!response.ok) throw new Error(`${name} is not installed; start Faultline again with a network connection`);
      return response.text();
    });
  loaded.set(name, text);
  text.catch(() => loaded.delete(name));
  return text;
};

/** @type {(trusted: boolean) => string} */
const framePage = (trusted) => {
  const nonce = crypto.getRandomValues(new Uint32Array(4)).join("");
  const scripts = trusted ? "'unsafe-inline' 'unsafe-eval'" : `'nonce-${nonce}'`;
  const policy = `default-src 'none'; script-src ${scripts}; style-src 'unsafe-inline'; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  return `<!DOCTYPE html><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
    <body style="margin: 0; background: white; overflow: hidden"><script nonce="${nonce}">${program}</script>`;
};

/** A frame with the library. It stays while a slider changes its charts, because loading the library is slow. */
class View {
  frame = html("iframe");
  note = html("p", { hidden: true });
  #content = {};
  #hadScript = false;
  #isLoaded = false;

  /** @param {string | undefined} key names the charts that it can show @param {object[]} files @param {boolean} trusted */
  constructor(key, files, trusted) {
    this.key = key;
    this.frame.sandbox.value = trusted ? "allow-scripts allow-downloads" : "allow-scripts";
    // The frame loads again whenever JupyterLab moves its cell.
    this.frame.addEventListener("load", () => {
      this.#isLoaded = true;
      this.#send(files);
    });
    this.frame.srcdoc = framePage(trusted);
  }

  /**
   * @param {{charts: {width: number, height: number, theme: string}[], scripts: string[], trusted: boolean}} content
   * @param {string} title
   * @param {boolean} hadScript
   */
  show(content, title, hadScript) {
    const { charts } = content,
      isDark = charts.every((chart) => chart.theme === "dark");
    this.#content = content;
    this.#hadScript = hadScript;
    this.frame.title = title;
    this.frame.classList.toggle("dark", isDark);
    this.frame.width = String(Math.max(...charts.map((chart) => chart.width)));
    this.frame.height = String(charts.reduce((sum, chart) => sum + chart.height, 0));
    if (this.#isLoaded) this.#send([]);
  }

  /** @param {object[]} files */
  #send(files) {
    const { port1, port2 } = new MessageChannel();
    delete this.frame.dataset.drawn;
    port1.onmessage = ({ data: problems }) => {
      port1.close();
      if (this.#hadScript)
        problems.push(`The chart's JavaScript is left out because the notebook is not trusted: ${trustIt}.`);
      this.note.textContent = problems.join(" ");
      this.note.hidden = problems.length === 0;
      this.frame.dataset.drawn = "true";
    };
    this.frame.contentWindow?.postMessage({ ...this.#content, files }, "*", [port2]);
  }
}

/** @type {WeakMap<HTMLElement, View>} */
const views = new WeakMap();

/**
 * Draws the charts of an output into an element. The library is the folder with the files of ECharts.
 * If that lacks a map or an extension that a chart needs, download is called to add them.
 * @type {(place: HTMLElement, source: string, title: string, trusted: boolean, library: URL, download?: () => Promise<unknown>) => Promise<void>}
 */
export const showCharts = async (place, source, title, trusted, library, download) => {
  /** @type {{ content: ChartDocument, hadScript: boolean }} */
  const { content, hadScript } = trusted ? { content: JSON.parse(source), hadScript: false } : disarm(source);
  const needs = [...optional].filter(([need]) => content.needs?.includes(need));
  // The library for 3D charts does not start without eval.
  if (!trusted && content.needs?.includes("gl")) throw new Error(`a 3D chart needs a trusted notebook; ${trustIt}`);
  const names = [...libraryFiles, ...needs.map(([, name]) => name)];
  const loadAll = (/** @type {string[]} */ names) => Promise.all(names.map((name) => load(name, library)));
  await loadAll(libraryFiles);
  const texts = await loadAll(names).catch(async (error) => {
    if (!download) throw error;
    place.textContent = "This chart will appear as soon as ECharts' map and extensions are downloaded.";
    await download();
    return loadAll(names);
  });
  const charts = content.charts.map((chart) => ({
    ...chart,
    width: pixels(chart.width, 10000),
    height: pixels(chart.height, 500),
  }));

  const scripts = content.scripts ?? [];
  // A frame that has run the author's scripts cannot be reset.
  const key = scripts.length > 0 || charts.some((chart) => chart.script) ? undefined : [trusted, ...names].join();
  let view = views.get(place);
  if (!key || view?.key !== key || !place.contains(view.frame)) {
    const files = names.map((name, i) => ({ name, text: texts[i] }));
    view = new View(key, files, trusted);
    views.set(place, view);
    place.replaceChildren(view.frame, view.note);
  }
  view.show({ charts, scripts, trusted }, title, hadScript);
};
