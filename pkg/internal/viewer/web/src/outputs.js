// The media types of Faultline's outputs, and how their values are read.

export const pictureType = "application/vnd.faultline.chart+json"; // marks the output's SVG as a picture
export const controlType = "application/vnd.faultline.control+json";
export const clusterType = "application/vnd.faultline.cluster+json";
export const sceneType = "application/vnd.faultline.scene+json";
export const echartsType = "application/vnd.faultline.echarts+json";
export const verdictType = "application/vnd.faultline.verdict+json";
export const solutionType = "application/vnd.faultline.solution"; // the path of our solution, after full marks

/**
 * Reads the JSON of an output, which GoNB can send only as a string.
 * @param {unknown} value
 */
export const parse = (value) => (typeof value === "string" ? JSON.parse(value) : value);

/**
 * Returns the layout for a phone in the mark of a picture, if there is one.
 * @param {Record<string, unknown>} data
 * @returns {string | undefined}
 */
export const narrowIn = (data) => {
  try {
    const { narrow } = parse(data[pictureType]);
    return typeof narrow === "string" ? narrow : undefined;
  } catch {
    return undefined; // the SVG is shown whatever the mark of an old notebook holds
  }
};

/**
 * Reads a text, which a notebook file may store as a list of lines.
 * @param {unknown} value
 */
export const textOf = (value) => [value ?? ""].flat().join("");
