// What the frame of JupyterLab and the plain pages both need to know about ECharts.

/** The scripts that every chart needs, in the order in which they must run. */
export const libraryFiles = ["echarts.min.js", "v5.js"];

/**
 * Returns the name of the ECharts theme for a theme of go-echarts. The layouts of go-echarts
 * assume the defaults of ECharts 5, such as a legend at the top, which the theme "v5" restores.
 * @param {string} theme
 */
export const themeOf = (theme) => (["white", "light"].includes(theme) ? "v5" : theme);

/** @type {(size: unknown, otherwise: number) => number} */
export const pixels = (size, otherwise) =>
  /^\d+(\.\d+)?px$/.test(String(size)) ? Math.min(parseFloat(String(size)), 10000) : otherwise;
