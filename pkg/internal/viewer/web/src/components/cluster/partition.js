// A partition on the stage: each side has a tinted ground, and a crack runs between the sides.

import { svg } from "../../dom.js";

/** @import { Run } from "./run.js" */
/** @typedef {{ x: number, y: number, beyond: number }} Corner beyond is the process across the edge that starts here, or -1 */

const tints = 4;
const reach = 240; // beyond the stage, so that the crack ends at the shore
const tooth = 34; // the length of one stroke of the crack

/**
 * Returns the side of each process, or undefined if the cuts do not separate any. A side
 * is a group of servers that can exchange messages, directly or through each other. A
 * client belongs to the side that it can reach, and to -1 if it can reach several.
 * @type {(run: Run, frame: number) => number[] | undefined}
 */
export const sidesAt = (run, frame) => {
  const { processes, recording } = run;
  if (!run.cuts.at(frame)?.length) return undefined;
  const working = recording.links.filter(([a, b]) => !run.isCut(frame, a, b) || !run.isCut(frame, b, a));
  const group = (/** @type {typeof working} */ links) => {
    let sides = [...processes.keys()];
    for (const [a, b] of links.filter(([, b]) => !processes[b].client)) {
      const [kept, joined] = [sides[a], sides[b]];
      sides = sides.map((side) => (side === joined ? kept : side));
    }
    return sides.map((side, id) => {
      if (!processes[id].client) return side;
      const reached = new Set(links.filter(([, b]) => b === id).map(([a]) => sides[a]));
      return reached.size > 1 ? -1 : ([...reached][0] ?? side);
    });
  };
  const names = (/** @type {number[]} */ sides) => [...new Set(sides)].filter((side) => side >= 0);
  const sides = group(working),
    found = names(sides);
  return found.length > names(group(recording.links)).length ? sides.map((side) => found.indexOf(side)) : undefined;
};

/** @type {(run: Run, id: number) => Corner[]} Returns the part of the stage that is nearer to a process than to any other. */
const cellOf = ({ processes }, id) => {
  const p = processes[id];
  let cell = [
    [-reach, -reach],
    [560 + reach, -reach],
    [560 + reach, 320 + reach],
    [-reach, 320 + reach],
  ].map(([x, y]) => ({ x, y, beyond: -1 }));
  processes.forEach((q, other) => {
    if (other === id) return;
    const excess = (/** @type {Corner} */ { x, y }) =>
      (x - (p.x + q.x) / 2) * (q.x - p.x) + (y - (p.y + q.y) / 2) * (q.y - p.y);
    cell = cell.flatMap((a, i, all) => {
      const b = all[(i + 1) % all.length],
        [here, there] = [excess(a), excess(b)],
        part = here / (here - there);
      const crossing = { x: a.x + part * (b.x - a.x), y: a.y + part * (b.y - a.y) };
      if (here <= 0) return there <= 0 ? [a] : [a, { ...crossing, beyond: other }];
      return there <= 0 ? [{ ...crossing, beyond: a.beyond }] : [];
    });
  });
  return cell;
};

/** @type {(a: Corner, b: Corner) => string} */
const zigzag = (a, b) => {
  const [dx, dy] = [b.x - a.x, b.y - a.y],
    length = Math.hypot(dx, dy) || 1,
    strokes = Math.max(Math.round(length / tooth), 1);
  const points = Array.from({ length: strokes + 1 }, (_, i) => {
    const aside = i === 0 || i === strokes ? 0 : (i % 2 ? 5 : -5) / length;
    return `${(a.x + (dx * i) / strokes - dy * aside).toFixed(1)} ${(a.y + (dy * i) / strokes + dx * aside).toFixed(1)}`;
  });
  return `M${points.join("L")}`;
};

/** @type {(run: Run, sides: number[]) => SVGGElement} */
export const createPartition = (run, sides) => {
  /** @type {string[][]} */
  const groups = [];
  /** @type {string[]} */
  const grounds = [];
  let crack = "";
  sides.forEach((side, id) => {
    if (side < 0) return;
    const cell = cellOf(run, id);
    (groups[side] ??= []).push(run.name(id));
    grounds[side] = `${grounds[side] ?? ""}M${cell.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}Z`;
    cell.forEach((corner, i) => {
      if (sides[corner.beyond] > side) crack += zigzag(corner, cell[(i + 1) % cell.length]);
    });
  });
  return svg(
    "g",
    { class: "fc-partition", role: "img", "aria-label": `Partition: ${groups.map((g) => g.join(", ")).join(" | ")}` },
    ...grounds.map((d, side) => svg("path", { d, "data-side": side % tints })),
    svg("path", { class: "fs-crack", d: crack }),
    svg("path", { class: "fs-crack fs-gap", d: crack }),
  );
};
