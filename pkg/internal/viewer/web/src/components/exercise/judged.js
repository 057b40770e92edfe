// The grader reads a file, whereas the student looks at a page. This file tells whether the two agree.

import { carriedKey, copyIn } from "./carried.js";

/** @typedef {{cell_type: string, source: string | string[], metadata?: Record<string, unknown>}} StoredCell */

/** @param {StoredCell} cell */
const judgedPart = ({ cell_type, source, metadata }) => {
  const carried = copyIn(metadata?.[carriedKey])?.cells;
  return [cell_type, [source].flat().join("").replaceAll("\r\n", "\n"), carried];
};

/**
 * Returns what decides a notebook's grade, as a string to compare. Outputs and empty cells do not.
 * @type {(cells: StoredCell[]) => string}
 */
export const judgedText = (cells) =>
  JSON.stringify(cells.map(judgedPart).filter(([, source, carried]) => source || carried));

/**
 * @typedef {object} Copies
 * @property {() => StoredCell[]} shown returns the cells on the page
 * @property {() => Promise<StoredCell[]>} stored reads the cells of the file
 */

/** @type {(copies: Copies) => Promise<string | undefined>} A file that is missing or damaged equals no page. */
const storedText = ({ stored }) =>
  stored()
    .then(judgedText)
    .catch(() => undefined);

/** @type {(copies: Copies) => Promise<boolean>} */
export const isStoredAsShown = async (copies) => judgedText(copies.shown()) === (await storedText(copies));

/**
 * Calls grade if the file has what the page shows, and throws if it has not, or if it changes during the grading.
 * The result says whether the student has edited the page in the meantime.
 * @template T
 * @param {Copies} copies
 * @param {() => Promise<T>} grade
 * @returns {Promise<{outputs: T, isOutdated: boolean}>}
 */
export const gradeAsShown = async (copies, grade) => {
  const judged = judgedText(copies.shown());
  if (judged !== (await storedText(copies))) {
    throw new Error(
      "Nothing was checked, because the saved file differs from this page. Save the page to keep its version, or reload the notebook to see the file's. Then press Verdict again.",
    );
  }
  const outputs = await grade();
  if (judged !== (await storedText(copies)))
    throw new Error("The file changed while it was being checked. Press Verdict again.");
  return { outputs, isOutdated: judged !== judgedText(copies.shown()) };
};

export const outdatedNote = "You have edited the notebook since you pressed Verdict. This is the result from before.";

/** @param {string} label is the button that was pressed while a verdict was on its way */
export const stillJudging = (label) => `Your work is still being checked. Press ${label} again after the verdict.`;
