// A new version of an exercise may divide its functions among other cells than the student's copy does.

import { declarations } from "../outdated/declarations.js";

/** @typedef {import("./judged.js").StoredCell & {id: string}} Cell */

/** @param {Cell} cell */
const namesIn = ({ cell_type, source }) =>
  cell_type === "code" ? declarations([source].flat().join("")).flatMap(({ names }) => names) : [];

/** @param {Partial<Cell>} cell */
export const isAnswer = ({ metadata }) => Boolean(Object(metadata?.nbgrader).solution);

/**
 * Returns the merged cells without the new answer cells whose stubs would replace functions of the student's.
 * @type {<T extends Cell>(merged: T[], mine: Cell[]) => T[]}
 */
export const withoutRepeatedStubs = (merged, mine) => {
  const known = new Set(mine.map(({ id }) => id)),
    written = new Set(merged.filter(({ id }) => known.has(id)).flatMap(namesIn));
  return merged.filter((cell) => {
    const names = namesIn(cell);
    return known.has(cell.id) || !isAnswer(cell) || names.length === 0 || !names.every((name) => written.has(name));
  });
};
