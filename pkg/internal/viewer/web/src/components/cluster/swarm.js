// Many moving messages, drawn as one path for each kind. An element for each message
// would cost the browser a style, a layout and a paint operation in every frame.

import { svg } from "../../dom.js";
import { list } from "./widgets.js";

/** @import { Spot } from "./labels.js" */
/** @import { Run } from "./run.js" */

const fine = 10; // the paths count in tenths, because integers are faster to write and to parse
const reach = 13; // how far from a message a click still selects it

/**
 * Returns the radius of a message on the stage. Among few processes, it grows with the smallest font size on a phone.
 * @type {(run: Run, least?: number) => number}
 */
export const messageSize = (run, least = 0) => (run.recording.radius > 20 ? Math.max(0.6 * least, 7) : 5);

/** @type {(u: number) => string} Returns an envelope of 24 by 18 units with a gap below its flap, as a relative path. */
const envelope = (u) =>
  `m${[-12, -6, 12, 10, 12, -10, 0, 15, -24, 0].map((n) => n * u).join(" ")}zm${[0, -3, 24, 0, -12, 10].map((n) => n * u).join(" ")}z`;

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
    const shape = envelope(messageSize(run) - 1);
    const kinds = run.recording.kinds.map(({ colour }, index) => ({
      key: `${index} ${colour}`,
      colour,
      d: "",
    }));
    for (const { flight, x, y } of spots)
      kinds[flight.kind].d += `M${Math.round(x * fine)} ${Math.round(y * fine)}${shape}`;
    list(
      this.element,
      kinds.filter(({ d }) => d),
      ({ key }) => key,
      ({ colour }) => svg("path", { "data-colour": colour }),
      (path, { d }) => path.setAttribute("d", d),
    );
  }
}
