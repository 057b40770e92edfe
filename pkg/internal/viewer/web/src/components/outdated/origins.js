// Remembers which code each cell's outputs came from.

import { fingerprint } from "./fingerprint.js";

/** @import { Code } from "./fingerprint.js" */
/** @typedef {{code: string, count: number | null}} Mark the fingerprint and the execution count of outputs that are out of date */
/** @typedef {{of: (hasFailed: boolean) => string, count: number | null}} Origin */

/** The entry of a cell's metadata that keeps its Mark while it has one. */
export const markKey = "faultline_out_of_date";
export const advice = "The code has changed since this cell was run. Run it again.";

/** @type {(cells: Code[], id: string, count: number | null) => Origin} */
const originOf = (cells, id, count) => {
  /** @type {Record<string, string>} */
  const known = {};
  return { of: (hasFailed) => (known[String(hasFailed)] ??= fingerprint(cells, id, hasFailed)), count };
};

export class Origins {
  /** @type {Map<string, Origin>} by the id of a cell, which may have been deleted */
  #known = new Map();

  /** @type {(cells: Code[], id: string) => void} Notes that a cell is sent to the kernel. */
  run(cells, id) {
    this.#known.set(id, originOf(cells, id, null));
  }

  /**
   * Notes where the outputs that a cell shows came from, unless that is known. Outputs that this page has not seen
   * before have the origin that was saved with them, or that of the cell they were cut from, or else the present code.
   * @param {Code[]} cells
   * @param {{id: string, count: number | null, saved?: Mark}} cell
   */
  see(cells, { id, count, saved }) {
    let origin = this.#known.get(id);
    if (origin) origin.count ??= count;
    if (origin?.count === count) return origin;
    origin =
      saved?.count === count
        ? { of: () => String(saved.code), count }
        : [...this.#known].findLast(
            ([other, o]) => count && o.count === count && !cells.some((c) => c.id === other),
          )?.[1];
    origin ??= originOf(cells, id, count);
    this.#known.set(id, origin);
    return origin;
  }

  /**
   * Returns the mark for a cell that has outputs, or undefined if they are up to date.
   * @param {Code[]} cells
   * @param {{id: string, count: number | null, saved?: Mark, hasFailed: boolean}} cell
   * @returns {Mark | undefined}
   */
  mark(cells, cell) {
    const code = this.see(cells, cell).of(cell.hasFailed);
    return code === fingerprint(cells, cell.id, cell.hasFailed) ? undefined : { code, count: cell.count };
  }
}
