// Finds a line of a recording in the notebook, which may have been edited since the run.

/** @import { Place } from "../../host.js" */

/** @type {(text: string) => string} Ignores the changes that formatting makes. */
const bare = (text) => text.replace(/\s/g, "");

/**
 * Returns the index of the cell that has a place, and the line in it, from 1. If the line has been
 * changed or removed, it returns the one that is now at its distance from the declaration's first line.
 * @param {{source: string, count?: number | null}[]} cells the code cells, with their execution counts
 * @param {Place} place
 * @returns {{index: number, line: number} | undefined} undefined if no cell has the declaration
 */
export const locate = (cells, { cell, text, header, offset }) => {
  const found = cells.flatMap(({ source, count }, index) => {
    const lines = source.split("\n").map(bare),
      first = lines.indexOf(bare(header));
    if (first < 0) return [];
    const expected = first + offset,
      [nearest] = [...lines.keys()]
        .filter((i) => i >= first && lines[i] === bare(text))
        .sort((a, b) => Math.abs(a - expected) - Math.abs(b - expected));
    const rank = 2 * Number(count === cell) + Number(nearest !== undefined);
    return [{ index, line: Math.min(nearest ?? expected, lines.length - 1) + 1, rank }];
  });
  const best = found.sort((a, b) => a.rank - b.rank).at(-1); // among equals, the last declaration is the one that counts
  return best && { index: best.index, line: best.line };
};
