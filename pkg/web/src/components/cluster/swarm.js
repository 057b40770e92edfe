// Many moving messages, drawn as one path for each kind. An element for each message
// would cost the browser a style, a layout and a paint operation in every frame.

import { svg } from "../../dom.js";
import { list } from "./widgets.js";

/** @import { Spot } from "./labels.js" */
/** @import { Run } from "./run.js" */

const fine = 10; // the paths count in tenths, because integers are faster to write and to parse
const reach = 13; // how far from a message a click still selects it

/** @type {(run: Run) => number} Returns the radius of a message on the stage. */
export const messageSize = (run) => (run.recording.radius > 20 ? 7 : 5);

/** @type {(shape: string, r: number) => string} Returns a kind's shape, a circle or a polygon, as a relative path. */
const outline = (shape, r) => {
  if (shape.includes("a")) return `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  const numbers = (shape.match(/-?[\d.]+/g) ?? []).map((n) => Math.round(Number(n) * r));
  return `m${numbers.map((n, i) => n - (numbers[i - 2] ?? 0)).join(" ")}z`;
};

export class Swarm {
  element = svg("g", { class: "fc-swarm", "aria-hidden": "true", transform: `scale(${1 / fine})` });
  /** @type {Spot[]} */ spots = [];

  /** Returns the message under the pointer, if there is one. @param {PointerEvent} event */
  find({ clientX, clientY }) {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(this.element.getScreenCTM()?.inverse());
    const distance = (/** @type {Spot} */ spot) => Math.hypot(spot.x - x / fine, spot.y - y / fine);
    return this.spots.filter((spot) => distance(spot) <= reach).sort((a, b) => distance(a) - distance(b))[0]?.flight;
  }

  /** @param {Run} run @param {Spot[]} spots */
  draw(run, spots) {
    if (spots.length === 0 && this.spots.length === 0) return;
    this.spots = spots;
    const kinds = run.recording.kinds.map(({ colour, shape }, index) => ({
      key: `${index} ${colour}`,
      colour,
      shape: outline(shape, 0.9 * fine * messageSize(run)),
      d: "",
    }));
    for (const { flight, x, y } of spots)
      kinds[flight.kind].d += `M${Math.round(x * fine)} ${Math.round(y * fine)}${kinds[flight.kind].shape}`;
    list(
      this.element,
      kinds.filter(({ d }) => d),
      ({ key }) => key,
      ({ colour }) => svg("path", { "data-colour": colour }),
      (path, { d }) => path.setAttribute("d", d),
    );
  }
}
