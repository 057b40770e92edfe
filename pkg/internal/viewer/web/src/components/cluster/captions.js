// The status and the caption beside a process, fitted into the room that it has.

import { svg } from "../../dom.js";
import { stageHeight, stageWidth } from "./boxes.js";
import { clamp } from "./units.js";
import { textWidth } from "./widgets.js";

/** @import { Box } from "./boxes.js" */
/** @import { Run } from "./run.js" */
/** @import { Process } from "./types.js" */

const squeeze = 0.8; // a text may be narrowed this much before it is cut

/** @typedef {{ text: string, strong: boolean }} Piece */
/** @typedef {{ above: number, below: number }} Margins */

/** @type {(run: Run) => number} */
const fontSize = (run) =>
  run.processes.length <= 2 ? 18 : run.processes.length <= 7 ? 14 : run.processes.length <= 12 ? 12 : 11;

/** @type {(row: Piece[], size: number) => number} */
const widthOf = (row, size) => row.reduce((sum, { text, strong }) => sum + textWidth(text, size, strong), 0);

/** @type {(pieces: Piece[]) => Piece[]} Puts pieces on one line. */
const join = (pieces) => pieces.map((piece, i) => ({ ...piece, text: (i > 0 ? " · " : "") + piece.text }));

/** @type {(piece: Piece, kept: number) => Piece} Takes a letter off the name in "name: value" or "name value", unless fewer than kept would be left. */
const shortenName = (piece, kept) => {
  const name = new RegExp(`(\\p{L}{${kept}})(?:\\p{L}…|\\p{L}{2})(?=:? \\S)`, "u");
  return piece.strong ? piece : { ...piece, text: piece.text.replace(name, "$1…") };
};

/** @type {(row: Piece[], size: number, room: number) => Piece[]} Shortens names first, then leaves out whole pieces, and only then cuts a value. */
const cutToFit = (row, size, room) => {
  while (widthOf(row, size) * squeeze > room) {
    const shorter = row.map((piece) => shortenName(piece, row.length > 1 ? 4 : 1)),
      [first] = row;
    if (shorter.some(({ text }, i) => text !== row[i].text)) row = shorter;
    else if (row.length > 1) row = row.slice(0, -1);
    else if (first.text.length > 2) row = [{ ...first, text: `${first.text.slice(0, -2)}…` }];
    else break;
  }
  return row;
};

/**
 * Returns how far the captions of a run reach beyond the stage, where their font is enlarged and they
 * therefore need a line for each piece.
 * @type {(run: Run, least: number) => Margins}
 */
export const captionMargins = (run, least) => {
  const margins = { above: 0, below: 0 };
  if (least === 0 || run.processes.length > 7) return margins;
  const height = Math.max(fontSize(run), least) + 1;
  run.processes.forEach((p, id) => {
    const { status, caption } = run.tracks[id],
      own = caption.values.some((text) => text.includes("\n")) ? 2 : Number(caption.values.some(Boolean)),
      lines = Number(status.values.some(Boolean)) + Math.max(own, run.captionRows[id].length),
      reach = lines * height + run.recording.radius + 11;
    if (p.side === "above") margins.above = Math.max(margins.above, reach - p.y);
    if (p.side === "below") margins.below = Math.max(margins.below, reach - (stageHeight - p.y));
  });
  return margins;
};

/** @type {(run: Run, p: Process, pieces: Piece[], size: number, margins: Margins) => { rows: Piece[][], x: number, y: number, anchor: string, room: number }} */
const place = (run, p, pieces, size, margins) => {
  const r = run.recording.radius,
    height = size + 1;
  let rows = pieces.map((piece) => [piece]);
  const crowded = run.processes.length > 7,
    gap = crowded ? 7 : 10;
  const above = () => -r - gap - 3 - (rows.length - 1) * height,
    below = Math.max(r + height + gap - (crowded ? 2 : 0), 0.82 * r + 1.85 * size); // clear of the name
  if (p.side === "left" || p.side === "right") {
    const sign = p.side === "left" ? -1 : 1,
      edge = (sign < 0 ? p.x : stageWidth - p.x) - 2,
      margin = crowded ? 9 : 15,
      room = edge - r - margin;
    if (crowded || rows.every((row) => widthOf(row, size) * 0.9 <= room)) {
      return {
        rows,
        x: sign * (r + margin),
        y: 5 - ((rows.length - 1) * height) / 2,
        anchor: sign < 0 ? "end" : "start",
        room,
      };
    }
    // A wide caption moves over or under the process, away from the ring's centre.
    return {
      rows,
      x: -sign * r,
      y: p.y <= stageHeight / 2 ? above() : below,
      anchor: sign < 0 ? "end" : "start",
      room: edge + r,
    };
  }
  const free = (p.side === "above" ? p.y + margins.above : stageHeight - p.y + margins.below) - r - (crowded ? 3 : 10),
    gaps = run.processes.filter((q) => q !== p && Math.abs(q.y - p.y) < 40).map((q) => Math.abs(q.x - p.x) - 8),
    edge = Math.min(p.x, stageWidth - p.x),
    room = Math.min(Math.max(2 * edge, crowded ? 0 : 130), 300, ...gaps) - 4;
  if (rows.length * height > free) {
    rows = [join(pieces)];
    if (widthOf(rows[0], size) > room && 2 * height <= free) rows = [pieces.slice(0, 1), join(pieces.slice(1))];
  }
  if (crowded && rows.length === 1 && widthOf(rows[0], size) * squeeze > room) rows = [rows[0].slice(0, 1)];
  // At the edge of the stage, a wide caption moves inwards.
  const half = Math.min(Math.max(0, ...rows.map((row) => widthOf(row, size))), room) / 2 + 2;
  return {
    rows,
    x: clamp(p.x, half, stageWidth - half) - p.x,
    y: p.side === "above" ? above() : below,
    anchor: "middle",
    room,
  };
};

/**
 * Returns the texts in a size of at least least, and their boxes. Both are relative to the process's centre.
 * @type {(run: Run, p: Process, status: string, caption: string[], least: number, margins: Margins) => { element: SVGElement, boxes: Box[] }}
 */
export const createCaption = (run, p, status, caption, least, margins) => {
  const pieces = [{ text: status, strong: true }, ...caption.map((text) => ({ text, strong: false }))].filter(
    ({ text }) => text,
  );
  const size = Math.max(fontSize(run), least),
    { rows, x, y, anchor, room } = place(run, p, pieces.slice(0, run.processes.length > 12 ? 1 : 3), size, margins);
  const lines = rows.map((whole, i) => {
    const row = cutToFit(whole, size, room);
    return { row, width: widthOf(row, size), baseline: y + i * (size + 1) };
  });
  const element = svg(
    "g",
    { "font-size": size, "text-anchor": anchor },
    ...lines.map(({ row, width, baseline }) =>
      svg(
        "text",
        { x, y: baseline, ...(width > room ? { textLength: room.toFixed(), lengthAdjust: "spacingAndGlyphs" } : {}) },
        ...row.map(({ text, strong }) => svg("tspan", { class: strong && "fc-status" }, text)),
      ),
    ),
  );
  const boxes = lines.map(({ width, baseline }) => {
    const half = Math.min(width, room) / 2;
    return {
      x: x + ({ start: half, end: -half }[anchor] ?? 0),
      y: baseline - size * 0.33,
      dx: half + 2,
      dy: size * 0.55,
    };
  });
  return { element, boxes };
};
