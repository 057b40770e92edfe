// Replaces the still picture of a go-echarts chart with the interactive chart. The page runs none
// of a notebook's JavaScript: the options are disarmed, and its policy allows no inline script.

import { disarm } from "../../components/echarts/disarm.js";
import { drawFitted, narrow } from "../../components/echarts/layout.js";
import { libraryFiles, pixels, themeOf } from "../../components/echarts/library.js";
import { html } from "../../dom.js";

/** @type {Promise<any> | undefined} */
let library;

/** Returns the changes that fit a chart's title, legend and axes to a phone. @param {any} option */
const compact = ({ title, legend, grid }) => ({
  ...(title && { title: { textStyle: { fontSize: 14 } } }),
  ...(legend && { legend: { itemWidth: 16, itemGap: 6 } }),
  ...(grid && { grid: { left: 62, right: 14 } }),
});

/** @param {string} folder the address of the library's files */
const load = async (folder) => {
  for (const name of libraryFiles) {
    await new Promise((resolve, reject) => {
      const script = html("script", { src: folder + name });
      script.addEventListener("load", resolve);
      script.addEventListener("error", () => reject(new Error(`${name} cannot be downloaded`)));
      document.head.append(script);
    });
  }
  return /** @type {any} */ (globalThis).echarts;
};

/**
 * Draws the charts of an output. If that fails, the output keeps its still picture.
 * @param {HTMLElement} output has the charts in data-echarts, and the library's folder in data-library
 */
export const drawCharts = async (output) => {
  const { echarts: source = "", library: folder = "", description = "" } = output.dataset;
  const { content } = disarm(source);
  if (content.needs?.length) return; // the pages do not have the extensions of ECharts
  const echarts = await (library ??= load(folder));
  const still = [...output.children],
    all = html("div", { class: "faultline-echarts", role: "img", "aria-label": description });
  output.append(all);
  try {
    for (const chart of content.charts) {
      const place = html("div", {
        class: chart.theme === "dark" ? "dark" : "",
        style: `max-width: ${pixels(chart.width, 900)}px; height: ${pixels(chart.height, 500)}px`,
      });
      all.append(place);
      const instance = echarts.init(place, themeOf(chart.theme));
      drawFitted(echarts, instance, chart.option, chart.fit);
      if (!chart.fit && place.clientWidth < narrow) instance.setOption(compact(chart.option));
    }
  } catch (error) {
    all.remove();
    throw error;
  }
  for (const element of still) element.remove();
};
