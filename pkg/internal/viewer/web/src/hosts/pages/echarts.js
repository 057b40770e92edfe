// Replaces the still picture of a go-echarts chart with the interactive chart. The page runs none
// of a notebook's JavaScript: the options are disarmed, and its policy allows no inline script.

import { disarm } from "../../components/echarts/disarm.js";
import { drawFitted, makeRoom, narrow } from "../../components/echarts/layout.js";
import { libraryFiles, pixels, themeOf } from "../../components/echarts/library.js";
import { html } from "../../dom.js";

/** @type {Promise<any> | undefined} */
let library;
/** @type {WeakMap<Element, {dispose(): void}[]>} the instances of ECharts, by output */
const drawn = new WeakMap();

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
 * @param {HTMLElement} output has the charts in data-echarts
 * @param {string} folder the address of the library's files
 */
export const drawCharts = async (output, folder) => {
  const { echarts: source = "", description = "" } = output.dataset;
  const { content } = disarm(source);
  if (content.needs?.length) return; // the pages do not have the extensions of ECharts
  const echarts = await (library ??= load(folder));
  if (output.dataset.echarts !== source) return; // a control has moved meanwhile
  const earlier = drawn.get(output);
  for (const instance of earlier ?? []) instance.dispose();
  drawn.set(output, []);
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
      drawn.get(output)?.push(instance);
      // The opening animation would start again at every step of a slider.
      drawFitted(echarts, instance, earlier ? { ...chart.option, animation: false } : chart.option, chart.fit);
      if (!chart.fit && place.clientWidth < narrow) {
        instance.setOption(compact(chart.option));
        if (chart.option.grid) makeRoom(instance);
      }
    }
  } catch (error) {
    all.remove();
    throw error;
  }
  for (const element of still) element.remove();
};
