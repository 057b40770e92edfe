// Labels beside the messages on the stage. A label appears only where it covers nothing.

import { set, svg } from "../../dom.js";
import { overlap, stageWidth } from "./boxes.js";
import { list, textWidth } from "./widgets.js";
import { brief } from "./plain.js";
import { flightKey } from "./run.js";
import { messageSize } from "./swarm.js";

/** @import { Run } from "./run.js" */
/** @typedef {{ flight: import("./types.js").Flight, x: number, y: number }} Spot A message and where it is. */

const most = 5;

export class Labels {
  element = svg("g", { class: "fc-labels", "aria-hidden": "true" });
  /** @type {Map<string, number>} The side that each labelled message has used, which it keeps while it can. */
  sides = new Map();

  #select;

  /** @param {(key: string) => void} select is told which message's label the reader has pressed */
  constructor(select) {
    this.#select = select;
  }

  /**
   * @param {Run} run
   * @param {Spot[]} spots
   * @param {number} least the smallest font size
   * @param {import("./boxes.js").Box[]} texts the names, captions and bubbles
   */
  draw(run, spots, least, texts) {
    const size = Math.max(run.processes.length <= 2 ? 14 : 12.5, least);
    set(this.element, { "font-size": size });
    const { radius, kinds } = run.recording,
      growth = 1.3 * (messageSize(run, least) - messageSize(run)); // of an envelope, towards each side
    const taken = [
      ...run.processes.map(({ x, y }) => ({ x, y, dx: radius + 2, dy: radius + 10 })),
      ...texts,
      ...spots.map(({ x, y }) => ({ x, y, dx: 10 + growth, dy: 8 + growth })),
    ];
    /** @type {{ key: string, side: number, text: string, colour: string, x: number, y: number }[]} */
    const labels = [];
    const hadLabel = (/** @type {Spot} */ spot) => Number(this.sides.has(flightKey(spot.flight)));
    for (const { flight, x, y } of [...spots].sort((a, b) => hadLabel(b) - hadLabel(a))) {
      const key = flightKey(flight),
        whole = brief(run.texts[flight.text], 22),
        text = whole.length <= 22 ? whole : kinds[flight.kind].name;
      // One label serves all the messages of a broadcast, or all the replies to it.
      if (labels.length === most || (spots.length > 2 && labels.some((label) => label.text === text))) continue;
      const dx = textWidth(text, size, true) / 2,
        dy = Math.max(size / 2, 7);
      const boxes = [
        [0, -17],
        [0, 17],
        [dx + 14, 0],
        [-dx - 14, 0],
        [dx, -16],
        [-dx, -16],
        [dx, 16],
        [-dx, 16],
      ].map(([right, down]) => ({
        x: x + right + Math.sign(right) * growth,
        y: y + down + Math.sign(down) * (dy - 7 + growth),
        dx,
        dy,
      }));
      const side = [this.sides.get(key) ?? 0, ...boxes.keys()].find(
        (i) => boxes[i].x > dx && boxes[i].x < stageWidth - dx && !taken.some((other) => overlap(other, boxes[i]) > 0),
      );
      if (side === undefined) continue;
      taken.push(boxes[side]);
      labels.push({ key, side, text, colour: kinds[flight.kind].colour, ...boxes[side] });
    }
    this.sides = new Map(labels.map(({ key, side }) => [key, side]));
    list(
      this.element,
      labels,
      ({ key, text }) => `${key} ${text} ${size}`,
      ({ key, text, colour }) => {
        const label = svg("text", { "data-colour": colour, y: size * 0.32 }, text);
        label.addEventListener("pointerdown", () => this.#select(key));
        return label;
      },
      (element, { x, y }) => set(element, { transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})` }),
    );
  }
}
