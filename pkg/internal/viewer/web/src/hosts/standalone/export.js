// Draws the go-echarts charts of an exported notebook, which has the library in its head.
// Each chart becomes an image of SVG, which runs nothing, loads nothing, and is sharp on paper.

import { disarm } from "../../components/echarts/disarm.js";
import { drawOnce, narrow } from "../../components/echarts/layout.js";
import { modernise, pixels, themeOf, themeProblems } from "../../components/echarts/library.js";
import { html } from "../../dom.js";
import { messageOf } from "../../errors.js";

/** @import { Drawing } from "../../components/echarts/renderer.js" */

const { echarts } = /** @type {any} */ (globalThis);
const usualWidth = 900; // pixels
const inOneFrame = { animation: false, progressive: 0, layoutAnimation: false };
const notInXML = /[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;
const imageFile = /"image:\/\/(?!data:)(?:[^"\\]|\\.)*"/g; // a symbol in JSON

const note = (/** @type {string} */ text) => html("p", { class: "faultline-missing" }, text);

/**
 * Returns the SVG of a chart. It throws if ECharts would silently leave out a series or a map.
 * @type {(chart: Drawing, width: number, height: number) => Promise<string>}
 */
const svgOf = async ({ option, theme, fit }, width, height) => {
  const series = [option.series ?? []].flat().map((one) => ({
    ...modernise(one),
    ...inOneFrame,
    shrinkToFit: true, // a word cloud would drop a word that is too long
    force: { ...one.force, ...inOneFrame },
  }));
  for (const { map } of [...series, option.geo ?? []].flat())
    if (map && !echarts.getMap(map)) throw new Error(`the export does not have the map "${map}"`);
  const place = html("div"),
    instance = echarts.init(place, themeOf(theme), { renderer: "svg", width, height });
  try {
    const unknown = series.find(({ type }) => !echarts.SeriesModel.getClass("series", type));
    if (unknown) throw new Error(`the export cannot draw a series of the type "${unknown.type}"`);
    drawOnce(echarts, instance, { ...option, ...inOneFrame, series }, fit);
    // A word cloud places its words in a timer.
    if (series.some(({ type }) => type === "wordCloud")) await new Promise((resolve) => setTimeout(resolve));
    instance.getZr().flush();
    const svg = /** @type {SVGElement} */ (place.querySelector("svg"));
    return new XMLSerializer().serializeToString(svg).replace(notInXML, "\ufffd");
  } finally {
    instance.dispose();
  }
};

/** Returns the image of a chart and notes on what it lacks. @type {(chart: Drawing, alt: string) => Promise<HTMLElement[]>} */
const draw = async (chart, alt) => {
  // A chart that its author has arranged keeps its width, and is scaled down like any picture.
  const room = (chart.fit && document.body.clientWidth) || Infinity,
    wanted = pixels(chart.width, usualWidth),
    width = Math.min(wanted, room),
    scale = room < narrow ? 1 : width / wanted, // only a phone changes the proportions
    height = Math.round(pixels(chart.height, 500) * scale);
  try {
    const src = `data:image/svg+xml,${encodeURIComponent(await svgOf(chart, width, height))}`;
    return [html("img", { src, alt, width, height }), ...themeProblems(chart.theme).map(note)];
  } catch (error) {
    const title = chart.option?.title?.text;
    return [note(`${title ? `The chart "${title}"` : "A chart"} is missing: ${messageOf(error)}.`)];
  }
};

/** @param {HTMLElement} output */
const drawOutput = async (output) => {
  const { echarts: source = "", description = "" } = output.dataset,
    withoutFiles = source.replace(imageFile, '"circle"'),
    { content, hadScript } = disarm(withoutFiles);
  const drawn = await Promise.all(content.charts.map((chart) => draw(chart, description)));
  output.replaceChildren(...drawn.flat());
  if (hadScript) output.append(note("The chart's JavaScript is left out, because an export runs none."));
  if (withoutFiles !== source) output.append(note("The chart's image files are missing, so circles stand for them."));
};

addEventListener("DOMContentLoaded", () => {
  for (const output of document.querySelectorAll("div[data-echarts]")) {
    drawOutput(/** @type {HTMLElement} */ (output)).catch((error) =>
      output.replaceChildren(note(`A chart is missing, because its data cannot be read: ${messageOf(error)}.`)),
    );
  }
});
