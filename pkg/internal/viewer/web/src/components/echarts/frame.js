// Runs inside the sandboxed frame of renderer.js. It receives the library and the
// charts in one message, draws them, and replies with a list of problems. A later message
// replaces the charts.

import { html } from "../../dom.js";
import { drawFitted } from "./layout.js";
import { modernise, themeOf, themeProblems } from "./library.js";

/** @typedef {{ id: string, width: number, height: number, theme: string, renderer: string, option: any, script?: string, fit?: boolean }} Chart */

const page = /** @type {any} */ (globalThis);
const { nonce } = /** @type {HTMLScriptElement} */ (document.currentScript);
/** @type {string[]} */
const problems = [];
/** @type {{getDom(): Element, dispose(): void}[]} */
const instances = [];
addEventListener("error", (event) => problems.push(`The chart's JavaScript has failed: ${event.message}.`));

const run = (/** @type {string} */ text) => document.head.append(html("script", { nonce }, text));

/** Turns what opts.FuncOpts has marked into functions. @type {(key: string, value: unknown) => unknown} */
const revive = (_, value) =>
  typeof value === "string" && /^__f__.*__f__$/s.test(value) ? page.eval(`(${value.slice(5, -5)})`) : value;

/** @type {(chart: Chart, trusted: boolean) => void} */
const draw = (chart, trusted) => {
  const place = html("div", { id: chart.id, style: `max-width: ${chart.width}px; height: ${chart.height}px` });
  document.body.append(place);
  const option = trusted ? JSON.parse(JSON.stringify(chart.option), revive) : chart.option;
  [option.series ?? []].flat().forEach(modernise);
  const instance = page.echarts.init(place, themeOf(chart.theme), {
    renderer: chart.renderer === "svg" && trusted ? "svg" : "canvas",
  });
  instances.push(instance);
  drawFitted(page.echarts, instance, option, chart.fit);
  if (!trusted) return;
  Object.assign(page, { [`goecharts_${chart.id}`]: instance, [`option_${chart.id}`]: option });
  if (chart.script) run(chart.script);
};

// A click leaves the keyboard with JupyterLab, so that Shift+Enter still works.
addEventListener("mousedown", (event) => {
  if (!(event.target instanceof HTMLTextAreaElement || event.target instanceof HTMLInputElement))
    event.preventDefault();
});

addEventListener("message", ({ source, data, ports }) => {
  if (source !== parent) return;
  for (const instance of instances.splice(0)) {
    instance.getDom().remove();
    instance.dispose();
  }
  for (const { name, text } of data.files) {
    if (name === "world.json") page.echarts.registerMap("world", JSON.parse(text));
    else run(text);
  }
  if (data.trusted) data.scripts.forEach(run);
  for (const chart of data.charts) {
    try {
      draw(chart, data.trusted);
    } catch (error) {
      problems.push(`ECharts cannot draw the chart: ${error instanceof Error ? error.message : error}.`);
    }
    for (const problem of data.scripts.length === 0 ? themeProblems(chart.theme) : [])
      problems.push(`${problem} To use it, give its file to AddCustomizedJSAssets.`);
  }
  ports[0].postMessage(problems.splice(0));
});
