// A chart on which the reader places a guess. Go gives all positions as shares of the axes.

import { html, svg } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { describeChart } from "./describe.js";

/** @import { Chart, Tick } from "./types.js" */

const tolerance = 0.1; // of the axis
const colours = ["blue", "grey", "ochre", "purple"];

/** @type {(share: number) => string} */
const percent = (share) => `${(100 * clamp(Number(share), 0, 1)).toFixed(1)}%`;

/** @type {(style: string, x: number, y: number, ...content: (Node | string)[]) => HTMLElement} */
const at = (style, x, y, ...content) => {
  const element = html("div", { class: style, "data-right": x > 0.55, "data-high": y > 0.85 }, ...content);
  Object.assign(element.style, { left: percent(x), bottom: percent(y) });
  return element;
};

/** @type {(points: [number, number][], attributes: Record<string, string>) => SVGElement} */
const line = (points, attributes) =>
  svg("path", { d: `M${points.map(([x, y]) => `${Number(x)} ${1 - y}`).join("L")}`, ...attributes });

export class GuessChart {
  #plot = html("div", { class: "fs-plot" });
  #yLabel = html("div", { class: "fs-axis" });
  #xLabel = html("div", { class: "fs-axis fs-across" });
  element = html("div", { class: "fs-stage fs-chart" }, this.#yLabel, this.#plot, this.#xLabel);
  /** @type {HTMLInputElement} the keyboard's way to place the guess */
  slider = html("input", {
    type: "range",
    min: 0,
    "aria-label": "Your guess",
    oninput: () => this.#move(this.slider.valueAsNumber),
  });
  /** @type {Chart | undefined} the one before the latest change of a control */ #previous;
  /** @type {Tick | undefined} */ #mark;
  #revealed = false;
  #hidesAll;
  #onGuess;
  /** Whether the reader has moved the ring. */
  hasGuess = false;

  /**
   * @param {Chart} chart
   * @param {boolean} hidesAll says whether the guess hides all lines, and not only the first
   * @param {() => void} onGuess is called when the reader first moves the ring
   */
  constructor(chart, hidesAll, onGuess) {
    this.#onGuess = onGuess;
    this.#hidesAll = hidesAll;
    this.chart = chart;
    this.slider.max = String(chart.stops.length - 1);
    this.#place(0); // in the middle, it would often be right already
    const point = (/** @type {PointerEvent} */ { clientY, buttons }) => {
      if (this.#revealed || !buttons) return;
      const { bottom, height } = this.#plot.getBoundingClientRect(),
        distances = this.chart.stops.map((stop) => Math.abs(stop.at - (bottom - clientY) / height));
      this.#move(distances.indexOf(Math.min(...distances)));
    };
    this.#plot.addEventListener("pointerdown", point);
    this.#plot.addEventListener("pointermove", point);
  }

  /** The reader's guess, and whether it is close enough. */
  get guess() {
    const { at: position, text } = this.chart.stops[this.slider.valueAsNumber];
    return { guess: text, position, won: Math.abs(position - this.chart.truth.at) <= tolerance };
  }

  /** @param {number} index */
  #move(index) {
    const isFirst = !this.hasGuess;
    this.hasGuess = true;
    this.#place(index);
    if (isFirst) this.#onGuess();
  }

  /** @param {number} index */
  #place(index) {
    this.#mark = this.chart.stops[index];
    this.slider.value = String(index);
    this.slider.setAttribute("aria-valuetext", this.#mark.text);
    this.#draw();
  }

  /**
   * Shows the whole chart, with a faint trace of the one before.
   * @type {(chart: Chart, mark: Tick | undefined) => void}
   */
  reveal(chart, mark) {
    if (chart !== this.chart) this.#previous = this.chart;
    [this.chart, this.#mark, this.#revealed] = [chart, mark, true];
    this.#draw();
  }

  #draw() {
    const { xLabel, yLabel, xTicks, yTicks, marks = [], at: x, truth, lines = [] } = this.chart,
      mark = this.#mark;
    this.element.toggleAttribute("data-first", this.#revealed && !this.#previous);
    const shapes = svg(
      "svg",
      { viewBox: "0 0 1 1", preserveAspectRatio: "none", "aria-hidden": "true" },
      ...yTicks.map(({ at: y }) =>
        line(
          [
            [0, y],
            [1, y],
          ],
          { class: "fs-grid" },
        ),
      ),
    );
    for (const where of [...marks.map((m) => m.at), ...(this.chart.bars ? [] : [x])])
      shapes.append(
        line(
          [
            [where, 0],
            [where, 1],
          ],
          { class: "fs-rule" },
        ),
      );
    const label = describeChart(
      this.chart,
      lines.filter((_, i) => this.#showsLine(i)),
      this.#revealed,
    );
    [this.#yLabel.textContent, this.#xLabel.textContent] = [yLabel, xLabel];
    Object.assign(this.#plot, { role: "img", ariaLabel: label }).dataset.open = String(this.#revealed);
    this.#plot.replaceChildren(
      shapes,
      ...yTicks.map((tick) => at("fs-y-tick", 0, tick.at, tick.text)),
      ...xTicks.map((tick) => at("fs-x-tick", tick.at, 0, tick.text)),
      ...marks.map((m) => at("fs-mark", m.at, 1, m.text)),
      ...(this.chart.bars ? this.#bars() : this.#lines(shapes)),
      ...(this.#revealed && !this.chart.bars ? [at("fs-point", x, truth.at, html("span", {}, truth.text))] : []),
      ...(mark ? [this.#ring(mark)] : []),
    );
  }

  /** Once a bar is shown, the guess moves to its edge, where it does not cover the value. @param {Tick} mark */
  #ring(mark) {
    const { at: x, bars, truth } = this.chart,
      isClose = (bars ?? [truth]).some((value) => Math.abs(mark.at - value.at) < (bars ? 0.12 : 0.07));
    if (!this.#revealed)
      return at("fs-point fs-guess", x, mark.at, html("span", {}, this.hasGuess ? `${mark.text}?` : "drag me"));
    return at(
      "fs-point fs-guess",
      x - (bars ? 0.36 / bars.length : 0),
      mark.at,
      isClose ? "" : html("span", {}, "you"),
    );
  }

  #bars() {
    const { bars = [], xTicks, at: asked } = this.chart;
    return bars.flatMap(({ at: height, text }, i) => {
      const hidden = !this.#revealed && xTicks[i].at === asked,
        bar = at(hidden ? "fs-bar fs-unknown" : "fs-bar", xTicks[i].at, 0, ...(hidden ? [] : [html("span", {}, text)]));
      Object.assign(bar.style, { height: percent(hidden ? 1 : height), width: percent(0.6 / bars.length) });
      bar.dataset.colour = xTicks[i].at === asked ? "blue" : "grey";
      const before = this.#previous?.bars?.[i];
      if (!before) return [bar];
      const trace = at("fs-trace", xTicks[i].at, before.at);
      trace.style.width = percent(0.8 / bars.length);
      return [bar, trace];
    });
  }

  /** @param {number} index */
  #showsLine(index) {
    return this.#revealed || (index > 0 && !this.#hidesAll);
  }

  /** Adds the lines to the shapes, and returns their labels. @param {SVGElement} shapes */
  #lines(shapes) {
    for (const { points } of this.#previous?.lines ?? []) shapes.append(line(points, { class: "fs-curve fs-faint" }));
    return (this.chart.lines ?? []).flatMap(({ name, points }, i) => {
      if (!this.#showsLine(i)) return [];
      const curve = line(points, { class: "fs-curve", "data-colour": colours[i] });
      shapes.insertBefore(curve, shapes.querySelector("[data-colour]")); // the first line lies on top
      // Each line is named at another part of its length, so that the names do not meet.
      const wanted = [0.22, 0.8, 0.42, 0.6][i],
        [x, y] = points.reduce((best, point) =>
          Math.abs(point[0] - wanted) < Math.abs(best[0] - wanted) ? point : best,
        );
      const label = at("fs-curve-name", x, y, name);
      label.dataset.colour = colours[i];
      return [label];
    });
  }
}
