// When a lesson is done: the reader has placed or skipped its last multiple-choice bet.

import { parse, sceneType, textOf } from "../../outputs.js";

/** @type {(cell: Content) => Content[]} Returns the scenes and bets among a cell's outputs. */
export const scenesOf = (cell) =>
  (cell.outputs ?? [])
    .filter((/** @type {Content} */ { data }) => data?.[sceneType])
    .map((/** @type {Content} */ { data }) => data[sceneType])
    .map((/** @type {unknown} */ scene) => parse(Array.isArray(scene) ? textOf(scene) : scene));

/** @type {(notebook: Content) => string} Returns the question of the last bet, or "", as lastBet in publish/reader does. */
export const lastBet = ({ cells }) =>
  cells.flatMap(scenesOf).findLast((/** @type {Content} */ { answers }) => answers?.length > 0)?.question ?? "";

/** @type {(notebook: Content | undefined) => boolean} Reports whether the reader's copy of a lesson is done. */
export const hasLastBet = (notebook) => {
  if (!notebook?.cells) return false;
  const question = lastBet(notebook);
  return notebook.cells.some((/** @type {Content} */ cell) => cell.metadata?.faultline_scenes?.[question]);
};
