// A later part of the project keeps a copy of each earlier notebook's code in the metadata of one
// cell. The command makes the same copy (pkg/internal/carry), and the kernel decides what of it is used.

/** @import { StoredCell } from "./judged.js" */
/** @typedef {{from: string, cells?: string[], missing?: boolean}} Copy */

export const carriedKey = "faultline_carried";

/**
 * Returns the copy that a cell's metadata has under carriedKey, unless that is malformed.
 * @param {unknown} entry
 * @returns {Copy | undefined}
 */
export const copyIn = (entry) => {
  const { from, cells = [] } = /** @type {Partial<Copy>} */ (entry ?? {});
  const isValid = typeof from === "string" && !from.includes("/") && Array.isArray(cells);
  return isValid && cells.every((cell) => typeof cell === "string") ? /** @type {Copy} */ (entry) : undefined;
};

/** @param {StoredCell} cell */
const gradingOf = ({ metadata }) => /** @type {Record<string, unknown>} */ (metadata?.nbgrader ?? {});

/** @param {StoredCell} cell */
const textOf = ({ source }) => [source].flat().join("");

/**
 * Returns the copy of a notebook's cells. If they could not be read, it keeps the code of the old copy.
 * @type {(old: Copy, cells: StoredCell[] | undefined) => Copy}
 */
export const refreshed = (old, cells) => {
  if (!cells) return { ...old, missing: true };
  const code = cells.filter(({ cell_type }) => cell_type === "code"),
    answers = code.filter((cell) => gradingOf(cell).solution),
    isUntouched = answers.length > 0 && answers.every((cell) => textOf(cell).includes('\n\tpanic("not implemented")'));
  if (isUntouched || code.length === 0) return { from: old.from };
  return {
    from: old.from,
    cells: code.map((cell) => (gradingOf(cell).grade && !gradingOf(cell).solution ? "" : textOf(cell))),
  };
};
