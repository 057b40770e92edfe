// Sums up the code that a cell's outputs depend on, by the kernel's rule (pkg/lab/program/view.go).
// It needs no kernel, so it also works for outputs that were saved with the notebook.

import { declarations } from "./declarations.js";

/** @import { Declaration } from "./declarations.js" */
/** @typedef {{id: string, source: string, isCheck?: boolean}} Code a code cell; a check sees all cells, as the grader does */

/** @type {Map<string, Declaration[]>} by the text of a cell */
const cache = new Map();

/** @param {Code} cell */
const read = ({ source }) => {
  if (cache.size > 2000) cache.clear();
  const found = cache.get(source) ?? declarations(source);
  cache.set(source, found);
  return found;
};

/** @param {string} text */
export const hash = (text) => {
  let sum = 0x811c9dc5; // FNV-1a
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return (sum >>> 0).toString(16);
};

/** @type {(declaration: Declaration) => string[]} Returns the tokens that may be names of the notebook. */
const uses = ({ tokens }) => tokens.filter((_, i) => tokens[i - 1] !== "." || tokens[i - 2] === ".");

/** @type {(variable: Declaration) => boolean} Reports whether an initialiser may have side effects. */
const hasCall = ({ tokens }) =>
  tokens.some((text, i) => text === "(" && !/^(func|make|new|len|cap|[-+*/=,(])$/.test(tokens[i - 1]));

/**
 * Returns the declarations above, without those that a %rm or %reset hides.
 * @param {Code[]} cells
 */
const visible = (cells) => {
  /** @type {Declaration[]} */
  let found = [];
  for (const own of cells.map(read)) {
    for (const [name, ...keys] of own.map(({ tokens }) => tokens[0].replaceAll("~", ".").split(/\s+/))) {
      if (name === "%reset" && keys.length === 0) found = [];
      if (name === "%rm" || name === "%remove") found = found.filter(({ names }) => !keys.includes(names[0]));
    }
    found.push(...own);
  }
  return found;
};

/**
 * Returns a text that changes when the cell or a declaration that it uses does, apart from comments and layout.
 * @param {Code[]} cells
 * @param {string} id
 * @param {boolean} hasFailed says that the cell shows an error, which any method below may fix
 */
export const fingerprint = (cells, id, hasFailed) => {
  const at = cells.findIndex((cell) => cell.id === id);
  if (at < 0) return "";
  const end = cells[at].isCheck ? cells.length : at + 1,
    above = visible(cells.slice(0, end)),
    below = cells.slice(end).flatMap(read),
    isBelow = new Set(below);
  const scope = new Map([...[...below].reverse(), ...above].flatMap((d) => d.names.map((name) => [name, d])));
  const methods = [...scope].filter(([, { kind }]) => kind === "method");
  /** @type {(variable: Declaration) => boolean} A check leaves out the student's experiments. */
  const isRun = (variable) =>
    variable.names.includes("_") ||
    (!cells[at].isCheck && hasCall(variable) && variable.names.some((name) => scope.get(name) === variable));
  const setups = above.filter((d) => d.kind === "init" || (d.kind === "var" && isRun(d)));
  const needed = new Set([...read(cells[at]), ...setups]),
    names = new Set(),
    words = new Set();
  /** @type {(entry: [string, Declaration]) => boolean} */
  const isCalled = ([key, method]) => {
    const [type, name] = key.split("."),
      owner = scope.get(type);
    return names.has(type) && !!owner && (!isBelow.has(method) || isBelow.has(owner) || hasFailed || words.has(name));
  };
  for (let size = 0; size < needed.size;) {
    size = needed.size;
    for (const declaration of needed) {
      for (const word of declaration.tokens) words.add(word);
      for (const name of uses(declaration)) {
        const found = name === "_" ? undefined : scope.get(name);
        if (found) needed.add(found);
        names.add(name);
      }
    }
    for (const [, method] of methods.filter(isCalled)) needed.add(method);
  }
  const texts = [...needed].map(({ kind, tokens }) => `${kind} ${tokens.join(" ")}`);
  return hash(texts.sort().join("\n"));
};
