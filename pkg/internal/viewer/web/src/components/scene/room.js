// Finds room for a label among others. All sizes are in pixels.

import { clamp } from "../cluster/units.js";

/** @typedef {{x: number, y: number, width: number, height: number}} Box its top left corner and its size */

const touch = 0.5; // boxes that share less than this only touch

/** @type {(a: Box, b: Box) => boolean} */
export const overlap = (a, b) =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > touch &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > touch;

/** @type {(box: Box, by: number, down?: number) => Box} A negative amount shrinks it. */
export const grown = ({ x, y, width, height }, by, down = by) => ({
  x: x - by,
  y: y - down,
  width: width + 2 * by,
  height: height + 2 * down,
});

/** @type {(box: Box, frame: Box) => Box} Returns the nearest box that is inside the frame. */
export const keptInside = (box, frame) => ({
  ...box,
  x: clamp(box.x, frame.x, Math.max(frame.x, frame.x + frame.width - box.width)),
  y: clamp(box.y, frame.y, Math.max(frame.y, frame.y + frame.height - box.height)),
});

/** @type {(box: Box, taken: Box[]) => boolean} */
export const isFree = (box, taken) => !taken.some((other) => overlap(box, other));

/**
 * Returns the free place in the frame that is nearest to a label's own, or nothing if the frame is full.
 * Of places that are about equally near, it takes the one by its previous place, so that it does not jump.
 * @type {(home: Box, taken: Box[], frame: Box, previous?: Box) => Box | undefined}
 */
export const nearestRoom = (home, taken, frame, previous = home) => {
  const start = keptInside(home, frame);
  if (isFree(start, taken)) return start;
  // On each axis, the nearest free place is either level with the start or touches another box.
  const xs = new Set([start.x, ...taken.flatMap(({ x, width }) => [x - home.width - 2, x + width + 2])]),
    ys = new Set([start.y, ...taken.flatMap(({ y, height }) => [y - home.height - 1, y + height + 1])]);
  let best,
    least = Infinity;
  for (const x of xs)
    for (const y of ys) {
      const box = keptInside({ ...home, x, y }, frame),
        cost = Math.hypot(box.x - home.x, box.y - home.y) + 0.3 * Math.hypot(box.x - previous.x, box.y - previous.y);
      if (cost < least && isFree(box, taken)) [best, least] = [box, cost];
    }
  return best;
};
