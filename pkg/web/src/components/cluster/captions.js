// The status and the caption beside a process, fitted into the room that it has.

import { svg } from "../../dom.js";
import { textWidth } from "./widgets.js";

/** @import { Run } from "./run.js" */
/** @import { Process } from "./types.js" */

const stageWidth = 560,
  stageHeight = 320;
const squeeze = 0.8; // a text may be narrowed this much before it is cut

/** @typedef {{ text: string, strong: boolean }} Piece */

/** @type {(run: Run) => number} */
const fontSize = (run) =>
  run.processes.length <= 2 ? 18 : run.processes.length <= 7 ? 14 : run.processes.length <= 12 ? 12 : 11;

/** @type {(row: Piece[], size: number) => number} */
const widthOf = (row, size) => row.reduce((sum, { text, strong }) => sum + textWidth(text, size, strong), 0);

/** @type {(row: Piece[], size: number, room: number) => Piece[]} */
const cutToFit = (row, size, room) => {
  while (widthOf(row, size) * squeeze > room) {
    const longest = row.reduce((a, b) => (b.text.length > a.text.length ? b : a));
    if (longest.text.length <= 2) break;
    row = row.map((piece) => (piece === longest ? { ...piece, text: `${piece.text.slice(0, -2)}…` } : piece));
  }
  return row;
};

/** @type {(run: Run, p: Process, pieces: Piece[], size: number) => { rows: Piece[][], x: number, y: number, anchor: string, room: number }} */
const place = (run, p, pieces, size) => {
  const r = run.recording.radius,
    height = size + 1;
  let rows = pieces.map((piece) => [piece]);
  const crowded = run.processes.length > 7,
    gap = crowded ? 7 : 10;
  const above = () => -r - gap - 3 - (rows.length - 1) * height,
    below = r + height + gap - (crowded ? 2 : 0);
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
  if (rows.length * height > (p.side === "above" ? p.y : stageHeight - p.y) - r - (crowded ? 3 : 10)) {
    // one line fits
    rows = [pieces.map((piece, i) => ({ ...piece, text: (i > 0 ? " · " : "") + piece.text }))];
  }
  const gaps = run.processes.filter((q) => q !== p && Math.abs(q.y - p.y) < 40).map((q) => Math.abs(q.x - p.x) - 8);
  const room = Math.min(2 * p.x, 2 * (stageWidth - p.x), 300, ...gaps) - 4;
  if (crowded && rows.length === 1 && widthOf(rows[0], size) * squeeze > room) rows = [rows[0].slice(0, 1)];
  return {
    rows,
    x: 0,
    y: p.side === "above" ? above() : below,
    anchor: "middle",
    room,
  };
};

/** @type {(run: Run, p: Process, status: string, caption: string[], least: number) => SVGGElement} Returns the texts, relative to the process's centre, in a size of at least least. */
export const createCaption = (run, p, status, caption, least) => {
  const pieces = [{ text: status, strong: true }, ...caption.map((text) => ({ text, strong: false }))].filter(
    ({ text }) => text,
  );
  const size = Math.max(fontSize(run), least),
    { rows, x, y, anchor, room } = place(run, p, pieces.slice(0, run.processes.length > 12 ? 1 : 3), size);
  return svg(
    "g",
    { "font-size": size, "text-anchor": anchor },
    ...rows.map((whole, i) => {
      const row = cutToFit(whole, size, room),
        fit = widthOf(row, size) > room ? { textLength: room.toFixed(), lengthAdjust: "spacingAndGlyphs" } : {};
      return svg(
        "text",
        { x, y: y + i * (size + 1), ...fit },
        ...row.map(({ text, strong }) => svg("tspan", { class: strong && "fc-status" }, text)),
      );
    }),
  );
};
