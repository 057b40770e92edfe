// Combines two sets of changes to one Go declaration: the student's and the course's.

import { textsOf } from "../outdated/declarations.js";

/** @typedef {{from: number, to: number, lines: string[]}} Change replaces the lines from one index up to another */

/** @type {(a: string, b: string) => boolean} Compares code regardless of its formatting. */
export const isSame = (a, b) => a.replace(/\s/g, "") === b.replace(/\s/g, "");

/**
 * Returns the changes that turn one text into another, by their longest common subsequence of lines.
 * @type {(before: string, after: string) => Change[]}
 */
const changesOf = (before, after) => {
  const [a, b] = [before, after].map((text) => text.split("\n")),
    common = [...a, ""].map(() => Array(b.length + 1).fill(0));
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      common[i][j] = isSame(a[i], b[j]) ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  /** @type {Change[]} */
  const changes = [{ from: 0, to: 0, lines: [] }];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    const change = changes[changes.length - 1];
    if (i < a.length && j < b.length && isSame(a[i], b[j])) {
      i++;
      j++;
      changes.push({ from: i, to: i, lines: [] });
    } else if (j < b.length && common[i][j] === common[i][j + 1]) change.lines.push(b[j++]);
    else change.to = ++i;
  }
  return changes.filter(({ from, to, lines }) => from < to || lines.length > 0);
};

/** @type {(a: string, b: string) => number} Returns the number of lines that only one of the texts has. */
export const distance = (a, b) =>
  changesOf(a, b).reduce((sum, { from, to, lines }) => sum + to - from + lines.length, 0);

/** @type {(a: Change, b: Change) => boolean} */
const overlap = (a, b) => (a.from < b.to && b.from < a.to) || (a.from === b.from && a.to === b.to);

/** @param {string} text */
const signatureOf = (text) => /^func [^{]*/m.exec(text)?.[0] ?? "";

/**
 * Returns the text with both sets of changes, or undefined if they conflict. A new signature
 * conflicts with any edit, because the student's lines may use the old names of the parameters.
 * @type {(original: string, mine: string, latest: string) => string | undefined}
 */
export const mergeLines = (original, mine, latest) => {
  const corrections = changesOf(original, latest),
    edits = changesOf(original, mine).filter(
      (a) => !corrections.some((b) => a.from === b.from && a.to === b.to && isSame(a.lines.join(""), b.lines.join(""))),
    );
  if (edits.some((a) => corrections.some((b) => overlap(a, b)))) return undefined;
  if (!isSame(signatureOf(original), signatureOf(latest))) return undefined;
  const lines = original.split("\n"),
    lastFirst = [...corrections, ...edits].sort((a, b) => b.from - a.from || b.to - a.to);
  for (const change of lastFirst) lines.splice(change.from, change.to - change.from, ...change.lines);
  return lines.join("\n");
};

const struct = /^((?:\/\/.*\n|\s)*type\s+\w+\s+struct\s*\{)([^]*)(\}[ \t]*(?:\/\/.*)?)$/;

/** @param {string} text */
export const isStruct = (text) => struct.test(text);

/**
 * Returns a struct's fields. The text of each declares only that field, and its type has no comments.
 * @param {string} text
 */
const fieldsOf = (text) =>
  textsOf(struct.exec(text)?.[2] ?? "").flatMap((field) => {
    const code = field.replace(/^(\s*\/\/.*)*|;$/g, "").trim(),
      type = code.replace(/\/\/.*|\/\*.*?\*\//g, "").trim(),
      names = /^[\p{L}\p{N}_]+(\s*,\s*[\p{L}\p{N}_]+)*(?=\s+\S|\[\]|\*)/u.exec(type)?.[0];
    if (!names) return type ? [{ name: type.replace(/\[.*/, "").replace(/.*[.*]/, ""), type, text: code }] : [];
    return names
      .split(/\s*,\s*/)
      .map((name) => ({ name, type: type.slice(names.length), text: name + code.slice(names.length) }));
  });

/**
 * Returns the latest struct with the student's fields, or undefined if the student has given one of its
 * fields another type. A field that the course has removed stays if it is needed.
 * @type {(original: string | undefined, mine: string, latest: string, isNeeded: (name: string) => boolean) => string | undefined}
 */
export const mergeFields = (original, mine, latest, isNeeded) => {
  const [before, now] = [original ?? "", latest].map((text) => new Map(fieldsOf(text).map((f) => [f.name, f.type]))),
    fields = fieldsOf(mine);
  const isRetyped = fields.some(
    ({ name, type }) => now.has(name) && ![now, before].some((types) => isSame(types.get(name) ?? "", type)),
  );
  if (original && isRetyped) return undefined;
  const added = fields.filter(({ name }) => !now.has(name) && (!before.has(name) || isNeeded(name))),
    [, head, body, tail] = struct.exec(latest) ?? [];
  if (added.length === 0) return latest;
  return `${head}${body.trimEnd()}\n\n${added.map(({ text }) => `\t${text}\n`).join("")}${tail}`;
};
