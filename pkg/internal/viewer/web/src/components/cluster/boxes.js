// The rectangles by which the texts on the stage keep out of each other's way.

/** @typedef {{ x: number, y: number, dx: number, dy: number }} Box A centre, and half of the width and of the height. */

export const stageWidth = 560,
  stageHeight = 320;

/** @type {(a: Box, b: Box) => number} Returns the area that two boxes share. */
export const overlap = (a, b) =>
  Math.max(Math.min(a.x + a.dx, b.x + b.dx) - Math.max(a.x - a.dx, b.x - b.dx), 0) *
  Math.max(Math.min(a.y + a.dy, b.y + b.dy) - Math.max(a.y - a.dy, b.y - b.dy), 0);
