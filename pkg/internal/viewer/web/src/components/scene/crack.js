// Finds the line along which a stage with rows cracks when links are cut. All sizes are in percent of the stage.

import { isInside } from "./places.js";

/** @import { Placed } from "./types.js" */

/** @typedef {{axis: 0 | 1, at: number, from: number, to: number}} Crack it crosses the axis x or y at a place, and has two ends on the other */

/**
 * Returns a straight line that crosses every cut link and touches no named actor, if there is one.
 * It lies in the widest gap. A shape that holds both ends of the links cracks with them, and one that holds none ends the crack.
 * @param {Placed[]} cast
 * @param {number[][]} cuts the two actors of each
 * @param {[number, number]} figure the width and the height of a drawing
 * @returns {Crack | undefined}
 */
export const crackBetween = (cast, cuts, figure) => {
  const ends = cuts.flat(),
    bystanders = cast.filter((shape) => shape.w && shape.h && !ends.some((id) => isInside(cast[id], shape))),
    solid = cast.filter(
      (actor) => !["line", "sign"].includes(actor.kind ?? "") && (actor.w ? !bystanders.includes(actor) : actor.name),
    );
  for (const axis of /** @type {const} */ ([0, 1])) {
    const along = (/** @type {Placed} */ { x, y }) => (axis ? y : x),
      links = cuts.map((ends) => ends.map((id) => along(cast[id]))),
      from = Math.max(...links.map((ends) => Math.min(...ends))),
      to = Math.min(...links.map((ends) => Math.max(...ends)));
    const covered = solid
      .flatMap((actor) => {
        const at = along(actor),
          size = axis ? actor.h : actor.w;
        if (!size) return [[at - figure[axis] / 2, at + figure[axis] / 2]];
        return at <= from && at + size >= to ? [] : [[at, at + size]];
      })
      .sort(([a], [b]) => a - b);
    let reached = from,
      widest = 0,
      at = 0;
    for (const [start, end] of covered) {
      const gap = Math.min(start, to) - reached;
      if (gap > widest) [widest, at] = [gap, reached + gap / 2];
      reached = Math.max(reached, end);
    }
    if (widest > 0) return endedBy({ axis, at, from: -2, to: 102 }, bystanders, cast[ends[0]]);
  }
  return undefined;
};

/** @type {(crack: Crack, shapes: Placed[], beside: Placed) => Crack} Returns the part of a crack beside an actor that crosses no shape. */
const endedBy = ({ axis, at, from, to }, shapes, beside) => {
  for (const { kind, x, y, w = 0, h = 0 } of shapes) {
    const [start, width, near, length, middle] = axis ? [y, h, x, w, beside.x] : [x, w, y, h, beside.y];
    if (kind === "line" || at < start || at > start + width) continue;
    if (near + length < middle) from = Math.max(from, near + length + 3);
    if (near > middle) to = Math.min(to, near - 3);
  }
  return { axis, at, from, to };
};

/** @type {(crack: Crack, swing?: number) => string} Returns the path of a crack. */
export const zigzag = ({ axis, at, from, to }, swing = 1.6) => {
  const corners = Array.from({ length: 7 }, (_, i) => [at + (i % 2 ? swing : -swing), from + ((to - from) * i) / 6]);
  return `M${corners.map((corner) => (axis ? [...corner].reverse() : corner).join(" ")).join("L")}`;
};
