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

/** @typedef {{ id: string, width: string, height: string, theme: string, renderer: string, option: any, script?: string }} Drawing */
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

  const frame = html("iframe"),
    note = html("p");
  const say = (/** @type {string[]} */ problems) => {
    note.textContent = [
      ...problems,
      ...(hadScript ? [`The chart's JavaScript is left out because the notebook is not trusted: ${trustIt}.`] : []),
    ].join(" ");
    note.hidden = note.textContent === "";
  };
  say([]);
  frame.title = title;
  frame.sandbox.value = trusted ? "allow-scripts allow-downloads" : "allow-scripts";
  frame.classList.toggle(
    "dark",
    charts.every((chart) => chart.theme === "dark"),
  );
  frame.width = String(Math.max(...charts.map((chart) => chart.width)));
  frame.height = String(charts.reduce((sum, chart) => sum + chart.height, 0));
  // The frame loads again whenever JupyterLab moves its cell.
  frame.addEventListener("load", () => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      say(data);
      frame.dataset.drawn = "true";
    };
    const files = names.map((name, i) => ({ name, text: texts[i] }));
    frame.contentWindow?.postMessage({ files, charts, scripts: content.scripts ?? [], trusted }, "*", [port2]);
  });
  frame.srcdoc = framePage(trusted);
  place.replaceChildren(frame, note);
};
