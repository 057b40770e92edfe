// Students may add fields and functions to an exercise's provided code, and the course may correct that
// code. This file keeps both. It works by declaration, because the course may move one to another cell.

import { textOf } from "../../outputs.js";
import { declarations, textsOf } from "../outdated/declarations.js";
import { carriedKey } from "./carried.js";
import { isAnswer } from "./stubs.js";
import { distance, isSame, isStruct, mergeFields, mergeLines } from "./threeway.js";

/** @typedef {{id: string, source: string | string[]}} Code */

/**
 * @typedef {object} Place a position in the merged notebook
 * @property {Content} [cell] is absent if the course has removed the student's cell
 * @property {boolean} [isOwn] is true if the cell's text is the student's
 * @property {Content} [old] is the student's version of a provided cell
 */

/**
 * @typedef {object} Piece a declaration, or the statements of a cell
 * @property {string} id is its cell's
 * @property {string} text
 * @property {string} gap is the white space above it
 * @property {string[]} names are shared with its other versions
 * @property {boolean} isMain
 */

/** @type {(cell: Content) => Piece[]} */
const piecesOf = ({ id, source }) =>
  textsOf(textOf(source)).map((whole) => {
    const text = whole.trim(),
      found = declarations(text),
      isMain = found.some(({ kind }) => kind === "main") && /^\s*(%%|func main)/m.test(text),
      names = isMain ? [`the cell ${id}`] : found.flatMap(({ names }) => names).filter((name) => name !== "_");
    return { id, text, gap: /^\n*/.exec(whole)?.[0] ?? "", names: names.length > 0 ? names : [text], isMain };
  });

/** @type {(cell?: Content) => Piece[]} */
const piecesIn = (cell) => (cell?.cell_type === "code" ? piecesOf(cell) : []);

/** @type {(piece: Piece, among: Piece[]) => Piece[]} */
const versionsOf = (piece, among) => among.filter(({ names }) => names.some((name) => piece.names.includes(name)));

/** @type {(pieces: Piece[], name: string) => boolean} A method is mentioned without its type. */
const mention = (pieces, name) =>
  pieces.some(({ text }) => declarations(text).some(({ tokens }) => tokens.includes(name.replace(/.*\./, ""))));

/** @param {string} text */
const asComment = (text) => `// The course has corrected this code to:\n${text.replace(/^/gm, "// ")}\n\n`;

/**
 * Returns the cells with the student's edits to the provided code, and the names of the declarations in which an
 * edit conflicts with a correction. There the student's version stays, because their answers may depend on it.
 * @param {Place[]} places
 * @param {Code[]} original has the provided code as the student got it, or all versions that they may have got
 */
export const withEdits = (places, original) => {
  const parts = places.map(({ cell, isOwn, old }) => ({
    own: isOwn ? piecesIn(cell) : [],
    old: piecesIn(old),
    latest: isOwn || isAnswer(cell ?? {}) ? [] : piecesIn(cell),
  }));
  const [own, old, latest] = /** @type {const} */ (["own", "old", "latest"]).map((key) => parts.flatMap((p) => p[key])),
    originals = original.flatMap(piecesOf),
    isUnedited = (/** @type {Piece} */ piece) => versionsOf(piece, originals).some((o) => isSame(o.text, piece.text)),
    written = [...own, ...old.filter((piece) => !piece.isMain && !isUnedited(piece))];
  /** @type {Set<string>} */
  const conflicts = new Set();

  /** @type {(mine: Piece, corrected: Piece) => string} */
  const combine = (mine, { text, names }) => {
    const [base] = versionsOf(mine, originals)
      .map((version) => version.text)
      .sort((a, b) => distance(a, mine.text) - distance(b, mine.text));
    if (isSame(mine.text, text)) return text;
    if (base && isSame(base, text)) return mine.text;
    // A field that the latest code mentions has moved to an embedded struct, and must not be hidden.
    const others = written.filter((piece) => piece !== mine),
      isNeeded = (/** @type {string} */ name) => mention(others, name) && !mention(latest, name);
    let merged;
    if (isStruct(mine.text) && isStruct(text)) merged = mergeFields(base, mine.text, text, isNeeded);
    else merged = base && !isSame(base, mine.text) ? mergeLines(base, mine.text, text) : text;
    if (merged === undefined) conflicts.add(names[0]);
    return merged ?? asComment(text) + mine.text;
  };

  /** @type {(piece: Piece) => Piece | undefined} */
  const oldVersionOf = (piece) => {
    const versions = versionsOf(piece, old);
    return versions.find(({ id }) => id === piece.id) ?? versions[0];
  };
  const combined = new Set(latest.map(oldVersionOf));

  /** @type {(piece: Piece) => boolean} Reports whether the student has put provided code into a cell of their own. */
  const isTakenOver = (piece) =>
    !piece.isMain && [own, originals, latest].every((all) => versionsOf(piece, all).length);

  /** @type {(piece: Piece) => boolean} Reports whether a piece that the latest version lacks is still wanted. */
  const stays = (piece) => {
    if (piece.isMain) return false;
    if (!isUnedited(piece)) return true;
    const others = [...own, ...latest, ...old.filter((other) => other !== piece)];
    return versionsOf(piece, latest).length === 0 && piece.names.some((name) => mention(others, name));
  };

  /** @type {(cell: Content, pieces: Piece[]) => string} */
  const ownSource = (cell, pieces) =>
    pieces
      .filter(isTakenOver)
      .reduce(
        (source, piece) => source.replace(piece.text, () => combine(piece, versionsOf(piece, latest)[0])),
        textOf(cell.source),
      );

  /** @type {(part: {old: Piece[], latest: Piece[]}, cell?: Content) => string} */
  const providedSource = (part, cell) => {
    const isStandIn = Boolean(cell?.metadata?.[carriedKey]); // the carried code needs it to take its place
    const pieces = part.latest.flatMap((piece) => {
      const mine = oldVersionOf(piece);
      if (!mine) return isTakenOver(piece) && !isStandIn ? [] : [piece];
      return [{ ...piece, text: combine(mine, piece) }];
    });
    let next = 0; // where an added piece goes: after the piece that preceded it
    for (const piece of part.old) {
      if (combined.has(piece)) next = pieces.indexOf(versionsOf(piece, pieces)[0]) + 1 || next;
      else if (stays(piece)) pieces.splice(next++, 0, piece);
    }
    return pieces.map(({ gap, text }, i) => (i > 0 ? gap : "") + text).join("\n");
  };

  const cells = places.flatMap(({ cell, isOwn, old }, i) => {
    if (cell && (cell.cell_type !== "code" || (!isOwn && isAnswer(cell)))) return [cell];
    const source = cell && isOwn ? ownSource(cell, parts[i].own) : providedSource(parts[i], cell);
    if (cell) return [{ ...cell, source }];
    return source ? [{ ...old, source, metadata: {}, outputs: [], execution_count: null }] : [];
  });
  return { cells, conflicts: [...conflicts] };
};
