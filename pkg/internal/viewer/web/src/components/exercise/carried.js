// A later part of the project keeps a copy of each earlier notebook's code in the metadata of one
// cell. The command makes the same copy (pkg/lab/carry), and the kernel decides what of it is used.

/** @import { StoredCell } from "./judged.js" */
/** @typedef {{from: string, cells?: string[], missing?: boolean, kept?: boolean}} Copy */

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
const textOf = ({ source }) => [source].flat().join("");

const stub = 'panic("not implemented")';

/** @param {string} code */
const hasStub = (code) => code.includes(`\n\t${stub}`);

/**
 * Returns the functions in these cells, by their receivers and names.
 * @param {string[]} cells
 */
const functionsIn = (cells) => {
  /** @type {Map<string, {name: string, isWritten: boolean}>} */
  const functions = new Map();
  for (const text of cells.flatMap((cell) => `\n${cell}`.split("\nfunc ").slice(1))) {
    const [, receiver = "", name] = /^(?:\([^)]*?(\w+)\) *)?(\w+)/.exec(text) ?? [];
    if (name) functions.set(`${receiver}.${name}`, { name, isWritten: !hasStub(text) });
  }
  return functions;
};

/**
 * Reports whether the fresh cells have no code, or a stub, where the old ones have the student's
 * code. A helper that nothing calls does not count, because it may stay unwritten.
 * @type {(old: string[], fresh: string[]) => boolean}
 */
const isBehind = (old, fresh) => {
  if (fresh.length === 0) return old.length > 0;
  const before = functionsIn(old),
    isNeeded = (/** @type {string} */ name) => /^[A-Z]/.test(name) || fresh.join("\n").split(`${name}(`).length > 2;
  return [...functionsIn(fresh)].some(([key, f]) => before.get(key)?.isWritten && !f.isWritten && isNeeded(f.name));
};

/** The functions that the blank 20a and 20b already contain. */
const given = new Set(["Serve", "chain", "Start", "Timer", "Receive"]);

/**
 * Reports whether the cells have stubs, and no function that the student has written.
 * @param {string[]} cells
 */
const isBlank = (cells) => {
  const functions = [...functionsIn(cells).values()];
  return functions.some((f) => !f.isWritten) && functions.every((f) => !f.isWritten || given.has(f.name));
};

/** @param {Copy} copy */
const linesOf = ({ cells = [] }) => cells.flatMap((cell) => cell.split("\n")).map((line) => line.trim());

/**
 * Reports whether the old copy has a line, other than a stub, that the fresh one lacks.
 * @type {(old: Copy, fresh: Copy) => boolean}
 */
export const loses = (old, fresh) => {
  const left = linesOf(fresh);
  for (const line of linesOf(old)) {
    const at = left.indexOf(line);
    if (at >= 0) left.splice(at, 1);
    else if (line && line !== stub) return true;
  }
  return false;
};

/**
 * Returns the copy of a notebook's cells. It keeps the code of the old copy if they could not be
 * read, or have stubs in its place.
 * @type {(old: Copy, cells: StoredCell[] | undefined) => Copy}
 */
export const refreshed = ({ from, cells: old = [] }, cells) => {
  const copyOf = (/** @type {string[]} */ texts) => (texts.length > 0 ? { from, cells: texts } : { from });
  if (!cells) return { ...copyOf(old), missing: true };
  const code = cells.filter(({ cell_type }) => cell_type === "code").map(textOf),
    isOnlyCheck = (/** @type {string} */ text) =>
      text.startsWith("%%\nnb.Card(") && !/\n(func|type|var|const|import) /.test(text),
    fresh = isBlank(code) ? [] : code.map((text) => (isOnlyCheck(text) ? "" : text));
  return isBehind(old, fresh) ? { ...copyOf(old), kept: true } : copyOf(fresh);
};

/**
 * Returns those copies in a notebook's cells that have code.
 * @param {StoredCell[]} cells
 */
export const carriedBy = (cells) =>
  cells.flatMap(({ metadata }) => copyIn(metadata?.[carriedKey]) ?? []).filter((copy) => copy.cells?.length);

/**
 * Returns the cells of a notebook's latest version, with the copies that the student's cells have.
 * @type {<T extends StoredCell>(mine: StoredCell[], latest: T[]) => T[]}
 */
export const withCopies = (mine, latest) =>
  latest.map((cell) => {
    const copy = carriedBy(mine).find(({ from }) => from === copyIn(cell.metadata?.[carriedKey])?.from);
    return copy ? { ...cell, metadata: { ...cell.metadata, [carriedKey]: copy } } : cell;
  });

const parts = [
  {
    from: "20a-ledger.ipynb",
    standIn: /^type Ledger struct\s*\{\s*coin\.StandIn\s*\}/m,
    method: /^func \([^)]*\bLedger\) *(Pay|Root|Prove|Mine|Apply)\(/m,
  },
  {
    from: "20b-full-node.ipynb",
    standIn: /^type Node struct\s*\{\s*coin\.Idle\s*\}/m,
    method: /^func \([^)]*\bNode\) *(Start|Receive|Timer)\(/m,
  },
];

/**
 * Returns the parts whose stand-ins the cells declare, but of which they have no copy. Each has the index
 * of the cell that should store it: its stand-in's, or the next free one if cells have been merged.
 * @type {(cells: {code: string, copy?: Copy}[]) => {from: string, at: number}[]}
 */
export const lostParts = (cells) => {
  const text = cells.map(({ code }) => code).join("\n"),
    held = cells.map(({ copy }) => copy?.from);
  if (text.includes("// Paste your code here.")) return []; // a notebook of an earlier release
  return parts.flatMap(({ from, standIn, method }) => {
    const declared = cells.findIndex(({ code }) => standIn.test(code)),
      at = held.indexOf(undefined, declared);
    if (declared < 0 || at < 0 || held.includes(from) || method.test(text)) return [];
    held[at] = from;
    return [{ from, at }];
  });
};
