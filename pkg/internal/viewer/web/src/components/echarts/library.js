// What the frame of JupyterLab, the plain pages and exports all need to know about ECharts.

/** The scripts that every chart needs, in the order in which they must run. */
export const libraryFiles = ["echarts.min.js", "v5.js"];

/**
 * Returns the name of the ECharts theme for a theme of go-echarts. The layouts of go-echarts
 * assume the defaults of ECharts 5, such as a legend at the top, which the theme "v5" restores.
 * @param {string} theme
 */
export const themeOf = (theme) => (["white", "light"].includes(theme) ? "v5" : theme);

/** Returns a sentence for the reader if a theme is not installed. @type {(theme: string) => string[]} */
export const themeProblems = (theme) =>
  ["white", "dark", "light"].includes(theme)
    ? []
    : [`The theme "${theme}" is not installed, so the chart has the default colours.`];

/** go-echarts writes the colours of a word cloud in the form of ECharts 4. @type {(series: any) => any} */
export const modernise = (series) =>
  series.type === "wordCloud"
    ? Object.assign(series, { textStyle: { ...series.textStyle, ...series.textStyle?.normal } })
    : series;

/** @type {(size: unknown, otherwise: number) => number} */
export const pixels = (size, otherwise) =>
  /^\d+(\.\d+)?px$/.test(String(size)) ? Math.min(parseFloat(String(size)), 10000) : otherwise;
