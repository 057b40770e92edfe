// Makes the options of a chart safe to draw in a notebook that nobody trusts.

/** @import { ChartDocument } from "./renderer.js" */

/**
 * @param {unknown} value
 * @returns {value is object}
 */
const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * Returns a copy of a document without anything that ECharts would run, insert
 * as HTML, or open as a link, and whether JavaScript was left out.
 * @type {(source: string) => { content: ChartDocument, hadScript: boolean }}
 */
export const disarm = (source) => {
  let hadScript = false;
  const content = JSON.parse(source, (key, value) => {
    if (key === "script" || key === "scripts" || (typeof value === "string" && value.startsWith("__f__"))) {
      hadScript = true;
      return undefined;
    }
    if (key === "tooltip") {
      const plain = (/** @type {unknown} */ tooltip) => ({
        ...(isObject(tooltip) ? tooltip : {}),
        renderMode: "richText",
      });
      return Array.isArray(value) ? value.map(plain) : plain(value);
    }
    if (key === "formatter" && typeof value === "string") return value.replace(/<br\s*\/?>/gi, "\n");
    if (key === "link" && Array.isArray(value) && value.every(isObject)) return value; // axes that share a pointer
    return ["link", "sublink", "dataView", "saveAsImage", "__proto__"].includes(key) ? undefined : value;
  });
  return { content, hadScript };
};
