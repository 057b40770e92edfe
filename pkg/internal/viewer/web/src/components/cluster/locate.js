// Finds a line of a recording in the notebook, which may have been edited since the run.

/** @import { Place } from "../../host.js" */

/** @type {(text: string) => string} Ignores the changes that formatting makes. */
const bare = (text) => text.replace(/\s/g, "");

/**
 * Aligns two versions of a text by their longest common subsequence of lines, as diff does. It returns where
 * an old line is now or, if it has been changed or removed, the line that stands in its place.
 * @type {(before: string[], after: string[], offset: number) => {at: number, common: number}}
 */
const align = (before, after, offset) => {
  // common[i][j] is the length of that subsequence for the lines from i and from j on.
  const common = [...before, ""].map(() => new Uint16Array(after.length + 1));
  for (let i = before.length - 1; i >= 0; i--)
    for (let j = after.length - 1; j >= 0; j--)
      common[i][j] = before[i] === after[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  let [i, j] = [0, 0];
  while (j < after.length - 1) {
    const replaced = common[i + 1][j + 1] + Number(before[i] === after[j]) === common[i][j];
    if (!replaced && common[i][j + 1] === common[i][j])
      j++; // a new line
    else if (i === offset) break;
    else [i, j] = [i + 1, j + Number(replaced)];
  }
  return { at: j, common: common[0][0] };
};

/**
 * Returns the index of the cell that has a place, and the line in it, from 1.
 * @param {{source: string, count?: number | null}[]} cells the code cells, with their execution counts
 * @param {Place} place
 * @returns {{index: number, line: number} | undefined} undefined if no cell has the declaration's first line
 */
export const locate = (cells, { cell, declaration, offset }) => {
  const before = declaration.map(bare);
  const found = cells.flatMap(({ source, count }, index) => {
    const lines = source.split("\n"),
      first = lines.findIndex((line) => bare(line) === before[0]);
    if (first < 0) return [];
    const next = lines.findIndex((line, i) => i > first && /^(func |%%)/.test(line)),
      { at, common } = align(before, lines.slice(first, next < 0 ? undefined : next).map(bare), offset);
    return [{ index, line: first + at + 1, rank: Number(count === cell) * before.length + common }];
  });
  const best = found.sort((a, b) => a.rank - b.rank).at(-1); // among equals, the last declaration is the one that counts
  return best && { index: best.index, line: best.line };
};
