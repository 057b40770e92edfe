// A bubble shows what a process has just output, or has been asked from outside. It covers no text.

import { svg } from "../../dom.js";
import { overlap, stageHeight, stageWidth } from "./boxes.js";
import { brief } from "./plain.js";
import { clamp, shorten } from "./units.js";
import { list, textWidth } from "./widgets.js";

/** @import { Box } from "./boxes.js" */
/** @import { Player } from "./player.js" */
/** @import { Run } from "./run.js" */
/** @import { Process } from "./types.js" */
/** @typedef {{ key: string, p: Process, text: string, request?: boolean, size: number, box: Box }} Bubble */

const lasts = 1.6; // on the time axis
const directions = 24;
const distances = [0, 10, 20, 32, 46];

/** @type {(run: Run, p: Process, dx: number, dy: number, texts: Box[]) => Box | undefined} Finds the free place that most clearly belongs to a process. */
const findPlace = (run, p, dx, dy, texts) => {
  const r = run.recording.radius,
    figures = run.processes.map(({ x, y }) => ({ x, y, dx: r, dy: r })),
    preferred = p.side === "below" ? -1 : 1;
  /** @type {{ box: Box, cost: number } | undefined} */
  let best;
  for (const distance of distances) {
    for (let i = 0; i < directions; i++) {
      const angle = (2 * Math.PI * i) / directions,
        [right, down] = [Math.sin(angle), preferred * Math.cos(angle)],
        reach = r + 8 + distance;
      const box = {
        x: clamp(p.x + right * reach + clamp(1.5 * right, -1, 1) * dx, dx, stageWidth - dx),
        y: clamp(p.y + down * reach + clamp(1.5 * down, -1, 1) * dy, dy - 4, stageHeight - dy + 4),
        dx,
        dy,
      };
      if (texts.some((text) => overlap(box, text) > 0)) continue;
      const covered = figures.reduce((sum, figure) => sum + overlap(box, figure), 0),
        cost = distance + 6 * (1 - Math.cos(angle)) + covered / 8;
      if (covered > (r * r) / 2) continue; // it would hide a face
      if (!best || cost < best.cost) best = { box, cost };
    }
  }
  return best?.box;
};

/** @type {(bubble: Bubble) => SVGElement} */
const createBubble = ({ p, text, request, size, box: { x, y, dx, dy } }) => {
  // The tail starts inside the bubble, at the point that is nearest to the process.
  const start = clamp(p.x - x, Math.min(dy - dx, 0), Math.max(dx - dy, 0)),
    angle = (Math.atan2(p.y - y, p.x - x - start) * 180) / Math.PI;
  return svg(
    "g",
    { "data-request": request, transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})` },
    svg("rect", { x: -dx, y: -dy, width: 2 * dx, height: 2 * dy, rx: dy }),
    svg("path", { d: `M0-9L${dy + 8} 0L0 9z`, transform: `translate(${start.toFixed(1)}) rotate(${angle.toFixed()})` }),
    svg("text", { y: size * 0.35, "font-size": size }, text),
  );
};

export class Bubbles {
  element = svg("g", { "aria-hidden": "true", class: "fc-bubbles" });
  /** @type {Bubble[]} */ shown = [];
  #keys = "";

  /**
   * A bubble keeps its place while that is free. Where there is no room it is shortened, and finally left out.
   * @param {Player} player
   * @param {number} least the smallest font size
   * @param {Box[]} texts the names and captions
   */
  draw({ run, frame, x, stale }, least, texts) {
    const recent = run.tracks
      .flatMap(({ news }, id) => {
        const i = news.indexAt(frame);
        if (i < 0 || x - run.frames[news.frames[i]].x >= lasts) return [];
        const [p, said] = [run.processes[id], news.values[i]];
        return [{ key: JSON.stringify([p, said, least]), p, ...said }];
      })
      .slice(0, run.processes.length > 12 ? 4 : undefined);
    const keys = recent.map(({ key }) => key).join();
    if (!stale && keys === this.#keys) return;
    this.#keys = keys;
    this.shown = this.shown.filter(
      ({ key, box }) => recent.some((news) => news.key === key) && !texts.some((text) => overlap(box, text) > 0),
    );
    const few = run.processes.length <= 2,
      size = Math.max(few ? 14 : 12, least);
    for (const { key, p, text: whole, request } of recent) {
      if (this.shown.some((bubble) => bubble.key === key)) continue;
      const taken = [...texts, ...this.shown.map(({ box }) => ({ ...box, dx: box.dx + 2, dy: box.dy + 2 }))];
      for (const most of [few ? 32 : 24, 16, 10]) {
        const text = (request ? "→ " : "") + shorten(brief(whole, most), most),
          box = findPlace(run, p, textWidth(text, size, true) / 2 + 8, size / 2 + 4, taken);
        if (!box) continue;
        this.shown.push({ key, p, text, request, size, box });
        break;
      }
    }
    list(this.element, this.shown, ({ key, box }) => key + JSON.stringify(box), createBubble);
  }
}
