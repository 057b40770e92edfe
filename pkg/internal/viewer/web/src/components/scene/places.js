// Gives each actor its coordinates in percent of the stage: from the layout that pkg/nb has
// computed for its rows and anchors, or from those that its author has written.

import { hasSize } from "./shapes.js";

/** @import { Actor, Layout, Placed } from "./types.js" */

/**
 * Returns the widest layout that fits, or else the narrowest. They come in falling order.
 * @type {(layouts: Layout[] | undefined, width: number) => Layout | undefined}
 */
export const layoutFor = (layouts, width) => layouts?.find((layout) => layout.width <= width) ?? layouts?.at(-1);

/** @type {(actor: Actor, place: number[] | undefined, layout: Layout | undefined) => Placed} */
const placed = (actor, place, layout) => {
  if (!place?.length || !layout) return { ...actor, x: actor.x ?? 0, y: actor.y ?? 0 };
  const [x, y, width, height, from, to] = place,
    across = (/** @type {number} */ pixels) => (100 * pixels) / layout.width,
    down = (/** @type {number} */ pixels) => (100 * pixels) / layout.height;
  if (height)
    return { ...actor, x: across(x - width / 2), y: down(y - height / 2), w: across(width), h: down(height), room: 0 };
  return {
    ...actor,
    x: across(x),
    y: down(y),
    room: across(width),
    track: to ? [across(from), across(to)] : undefined,
  };
};

/** @type {(actor: Placed) => [number, number]} */
export const centreOf = (actor) =>
  hasSize(actor) ? [actor.x + (actor.w ?? 0) / 2, actor.y + (actor.h ?? 0) / 2] : [actor.x, actor.y];

/** @type {(cast: Actor[], layout: Layout | undefined, frame: number) => Placed[]} */
export const placeCast = (cast, layout, frame) => {
  const steps = layout?.steps.filter(({ f }, i) => i === 0 || f <= frame) ?? [];
  return cast.map((actor, id) => placed(actor, steps.findLast(({ places }) => places[id])?.places[id], layout));
};

/** @type {(cast: Placed[]) => Placed[]} Stretches each line between the actors that it joins. */
export const joinLines = (cast) =>
  cast.map((actor) => {
    const [from, to] = [actor.from, actor.to].map(
      (key) => key && cast.find((other) => (other.key || other.name) === key),
    );
    if (!from || !to) return actor;
    const [x, y] = centreOf(from),
      [endX, endY] = centreOf(to);
    return { ...actor, x, y, w: endX - x, h: endY - y };
  });

/**
 * Returns a name for each actor that no other has, and that it keeps between moments.
 * @type {(cast: Placed[], processes: number) => string[]}
 */
export const identities = (cast, processes) => {
  /** @type {Map<string, number>} */ const seen = new Map();
  return cast.map(({ key, name, kind, room }, id) => {
    // A line has no place of its own, so an actor that replaces one must not slide in from there.
    const own = id < processes || (room === undefined && !key) ? id : key || name || kind,
      text = JSON.stringify([own, kind === "line"]),
      count = (seen.get(text) ?? 0) + 1;
    seen.set(text, count);
    return `${text} ${count}`;
  });
};

/** @type {(actor: Placed, shape: Placed) => boolean} */
export const isInside = ({ x, y }, { x: left, y: top, w = 0, h = 0 }) =>
  x > left && x < left + w && y > top && y < top + h;
