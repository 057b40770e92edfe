// The space-time diagram around the current moment. Go has given every event and every
// message its position on the time axis; this file paints the part that is in view.

import { html } from "../../dom.js";
import { clamp, moment, roundTimes, shorten } from "./units.js";
import { flightKey, travels } from "./run.js";

/** @import { Player } from "./player.js" */
/** @import { Run } from "./run.js" */
/** @import { Flight, Part, Selection } from "./types.js" */

const pixelsPerDelay = 42; // at a font size of 13 pixels

const readable = 200; // messages in view
const mostLines = 4000; // on the strip; more would only darken it
const tickFont = "12px system-ui, sans-serif";

/** @implements {Part} */
export class Diagram {
  element = html("canvas", {
    class: "fc-diagram",
    role: "img",
    "aria-label": "Space-time diagram around the current moment. The tab Events lists the same events as text.",
  });
  screen = /** @type {CanvasRenderingContext2D} */ (this.element.getContext("2d"));
  /** Holds a stretch of the run that is twice as wide as the view, so that playing only has to shift it. */
  strip = html("canvas");
  pen = /** @type {CanvasRenderingContext2D} */ (this.strip.getContext("2d"));
  /** @type {{ run: Run, selection: Selection | undefined } | undefined} what the strip shows */ painted;
  /** @type {Map<string, string>} */ colours = new Map();
  /** @type {{ text: string, x: number, width: number }[]} the labels of the ticks, by their place on the strip */ times =
    [];
  // The canvas is measured in units of a thirteenth of the font size.
  width = 0;
  height = 0;
  unit = 1;
  left = 0;
  from = 0; // the position on the time axis at the strip's left edge
  shift = 0; // of the view along the strip
  scale = 1;

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @type {{ clientX: number, x: number, moved: boolean } | undefined} */
    let grip;
    this.element.addEventListener("pointerdown", (event) => {
      grip = { clientX: event.clientX, x: player.x, moved: false };
      this.element.setPointerCapture(event.pointerId);
    });
    this.element.addEventListener("pointermove", (event) => {
      if (!grip || (!grip.moved && Math.abs(event.clientX - grip.clientX) < 4)) return;
      grip.moved = true;
      player.play(false);
      const scrolls = player.run.length * this.scale > this.width - this.left;
      player.seek(grip.x + ((scrolls ? -1 : 1) * (event.clientX - grip.clientX)) / this.unit / this.scale);
    });
    this.element.addEventListener("pointerup", (event) => {
      if (grip && !grip.moved) this.click(event.offsetX / this.unit + this.shift, event.offsetY / this.unit);
      grip = undefined;
    });
    this.element.addEventListener("pointercancel", () => {
      grip = undefined;
    });
  }

  /** Reads the size and the theme again. */
  measure() {
    const { element } = this;
    this.unit = parseFloat(getComputedStyle(element).fontSize) / 13 || 1;
    [this.width, this.height] = [element.clientWidth / this.unit, element.clientHeight / this.unit];
    [element.width, element.height] = [element.clientWidth * devicePixelRatio, element.clientHeight * devicePixelRatio];
    [this.strip.width, this.strip.height] = [2 * element.width, element.height];
    this.screen.font = tickFont; // setting it makes the browser recompute the page's styles, so drawing must not
    this.colours.clear();
    this.painted = undefined;
  }

  /** @param {string} name */
  colour(name) {
    if (!this.colours.has(name)) {
      // only a real property resolves light-dark()
      this.element.style.color = `var(--fc-${name.replace(/[^\w-]/g, "")})`;
      this.colours.set(name, getComputedStyle(this.element).color);
    }
    return this.colours.get(name) ?? "";
  }

  /** Returns where a position is on the strip. @param {number} x */
  pixel(x) {
    return this.left + 8 + (x - this.from) * this.scale;
  }

  /** @param {number} id */
  lane(id) {
    return 4 + ((this.height - 22) * (id + 0.5)) / this.player.run.processes.length;
  }

  /** @param {Flight} f @returns {[number, number, number, number]} */
  ends(f) {
    return [
      this.pixel(f.x0),
      this.lane(f.from),
      this.pixel(f.x1),
      this.lane(f.from) + (this.lane(f.to) - this.lane(f.from)) * f.reach,
    ];
  }

  /** Returns the messages on the strip. */
  inView() {
    const { run } = this.player,
      to = this.from + (2 * this.width) / this.scale;
    return run.flights.filter((f) => f.x1 >= this.from - 1 && f.x0 <= to && travels(f) && !run.neverArrives(f));
  }

  /** Selects the message under the pointer, or else goes to that moment. @param {number} x @param {number} y */
  click(x, y) {
    const { player } = this,
      position = this.from + (x - this.left - 8) / this.scale;
    const distance = (/** @type {Flight} */ f) => {
      const [x0, y0, x1, y1] = this.ends(f),
        part = clamp(((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / ((x1 - x0) ** 2 + (y1 - y0) ** 2), 0, 1);
      return Math.hypot(x - x0 - part * (x1 - x0), y - y0 - part * (y1 - y0));
    };
    const [nearest] = this.inView()
      .filter((f) => distance(f) < 4)
      .sort((a, b) => distance(a) - distance(b));
    if (nearest) player.select({ message: flightKey(nearest) });
    player.play(false);
    player.seek(nearest ? clamp(position, nearest.x0, Math.max(nearest.x1 - 0.01, nearest.x0)) : position);
  }

  update() {
    const { screen, element, width, height } = this,
      { run, x, selection } = this.player,
      ratio = this.unit * devicePixelRatio;
    if (element.width === 0 || element.height === 0) return;
    if (this.painted?.run !== run) this.layOut();
    const room = (width - this.left - 20) / this.scale,
      from = clamp(x - 0.7 * room, 0, Math.max(run.length - room, 0));
    if (
      this.painted?.run !== run ||
      this.painted.selection !== selection ||
      from < this.from ||
      from > this.from + room
    ) {
      this.from = Math.max(from - room / 4, 0);
      this.painted = { run, selection };
      this.paintStrip();
    }
    // The strip is copied by whole pixels, which keeps it sharp.
    const left = Math.ceil(this.left * ratio),
      shift = Math.round((from - this.from) * this.scale * ratio),
      shown = element.width - left;
    this.shift = shift / ratio;
    screen.resetTransform();
    screen.clearRect(0, 0, element.width, element.height);
    screen.drawImage(this.strip, 0, 0, left, element.height, 0, 0, left, element.height);
    screen.drawImage(this.strip, left + shift, 0, shown, element.height, left, 0, shown, element.height);
    screen.scale(ratio, ratio);
    this.writeTimes();
    const now = this.pixel(x) - this.shift;
    [screen.globalAlpha, screen.fillStyle] = [0.72, this.colour("ground")]; // the future is pale
    screen.fillRect(now + 1, 0, width, height - 16);
    [screen.globalAlpha, screen.fillStyle] = [1, this.colour("accent")];
    screen.fillRect(now - 1, 0, 2, height - 16);
  }

  /** Writes the labels that are wholly in view. On the strip, the view's edge would cut "450 ms" down to "0 ms". */
  writeTimes() {
    const { screen } = this;
    screen.fillStyle = this.colour("soft");
    screen.textBaseline = "middle";
    for (const { text, x, width } of this.times) {
      const left = x - this.shift;
      if (left > this.left && left + width <= this.width) screen.fillText(text, left, this.height - 8);
    }
  }

  get nameFont() {
    return `${clamp((this.height - 22) / this.player.run.processes.length, 7, 12)}px system-ui, sans-serif`;
  }

  /** Makes room for the names, and chooses the scale of the time axis. */
  layOut() {
    const { pen } = this,
      { run } = this.player;
    pen.font = this.nameFont;
    this.left = Math.max(...run.processes.map((p) => pen.measureText(shorten(p.name, 10)).width)) + 12;
    const share = Math.min(readable / run.flights.length, 1); // of the run, which has about that many messages
    this.scale = clamp((this.width - this.left - 20) / run.length / share, pixelsPerDelay, 12 * pixelsPerDelay);
  }

  paintStrip() {
    const { pen, width, height } = this;
    pen.setTransform(this.unit * devicePixelRatio, 0, 0, this.unit * devicePixelRatio, 0, 0);
    pen.clearRect(0, 0, 2 * width, height);
    [pen.font, pen.fillStyle, pen.textAlign, pen.textBaseline] = [
      this.nameFont,
      this.colour("soft"),
      "right",
      "middle",
    ];
    this.player.run.processes.forEach((p, id) => pen.fillText(shorten(p.name, 10), this.left - 4, this.lane(id)));
    pen.save();
    pen.beginPath();
    pen.rect(this.left + 1, 0, 2 * width, height);
    pen.clip();
    this.paintCuts();
    this.paintLanes();
    this.paintMessages();
    this.paintEvents();
    this.paintTicks();
    pen.restore();
  }

  /** @type {(x0: number, y0: number, x1: number, y1: number, colour: string, width: number, dashes?: number[]) => void} */
  line(x0, y0, x1, y1, colour, width, dashes = []) {
    const { pen } = this;
    [pen.strokeStyle, pen.lineWidth] = [this.colour(colour), width];
    pen.setLineDash(dashes);
    pen.beginPath();
    pen.moveTo(x0, y0);
    pen.lineTo(x1, y1);
    pen.stroke();
  }

  /** @type {(x: number, y: number, size: number, colour: string) => void} */
  cross(x, y, size, colour) {
    this.line(x - size, y - size, x + size, y + size, colour, 2);
    this.line(x - size, y + size, x + size, y - size, colour, 2);
  }

  /**
   * Calls paint for each stretch in view during which a history has one value.
   * @template T
   * @param {import("./run.js").History<T>} history
   * @param {(value: T, left: number, right: number) => void} paint
   */
  stretches({ frames, values }, paint) {
    const { run } = this.player;
    frames.forEach((frame, i) => {
      const left = this.pixel(run.frames[frame].x),
        right = this.pixel(run.frames[frames[i + 1]]?.x ?? run.length);
      if (right > this.left && left < 2 * this.width)
        paint(values[i], Math.max(left, 0), Math.min(right, 2 * this.width));
    });
  }

  paintCuts() {
    this.pen.fillStyle = this.colour("bad-tint");
    this.stretches(this.player.run.cuts, (cuts, left, right) => {
      if (cuts.length > 0) this.pen.fillRect(left, 0, right - left, this.height - 16);
    });
  }

  paintLanes() {
    this.player.run.tracks.forEach((track, id) => {
      const y = this.lane(id);
      this.stretches(track.status, (status, left, right) => {
        const tone = this.player.run.tone(status);
        if (tone !== "plain") this.line(left, y, right, y, `tone-${tone}`, tone === "lead" ? 4 : 8);
      });
      this.stretches(track.life, (life, left, right) => {
        this.line(left, y, right, y, life === "down" ? "line" : "edge", 1, { up: [], paused: [6, 3] }[life] ?? [2, 4]);
        if (life === "down") this.cross(left, y, 4, "bad");
      });
    });
  }

  paintMessages() {
    const { pen } = this,
      { run, selection } = this.player,
      flights = this.inView(),
      crowded = flights.length > 3 * readable;
    const shapes = run.recording.kinds.map((kind) => new Path2D(kind.shape));
    const every = Math.ceil(flights.length / mostLines);
    for (const [i, f] of flights.entries()) {
      const selected = selection && "message" in selection && selection.message === flightKey(f);
      if (i % every > 0 && !selected) continue;
      const [x0, y0, x1, y1] = this.ends(f),
        { colour } = run.recording.kinds[f.kind];
      this.line(
        x0,
        y0,
        x1,
        y1,
        colour,
        selected ? 3 : crowded ? 0.6 : 1.1,
        f.copy > 1 || (f.due < 0 && !f.fate) ? [3, 2] : [],
      );
      if (f.fate) {
        this.cross(x1, y1, 2.5, "bad");
      } else if (!crowded) {
        pen.save();
        pen.transform(2.8, 0, 0, 2.8, x1, y1);
        pen.fillStyle = this.colour(colour);
        pen.fill(shapes[f.kind]);
        pen.restore();
      }
    }
  }

  paintEvents() {
    const { pen, height } = this,
      { run } = this.player;
    const last = run.frameAt(this.from + (2 * this.width) / this.scale);
    for (const frame of run.frames.slice(run.frameAt(this.from), last + 1)) {
      const x = this.pixel(frame.x),
        y = this.lane(frame.p);
      if (frame.move) this.line(x, 0, x, height - 16, "ink", 1, [2, 2]);
      if (frame.kind !== "timer") continue;
      pen.setLineDash([]);
      pen.beginPath();
      pen.arc(x, y, 3, 0, 2 * Math.PI);
      [pen.fillStyle, pen.strokeStyle, pen.lineWidth] = [this.colour("ground"), this.colour("ink"), 1.2];
      pen.fill();
      pen.stroke();
    }
    for (const frame of run.violations())
      this.line(this.pixel(run.frames[frame].x), 0, this.pixel(run.frames[frame].x), height - 16, "bad", 3);
  }

  /** The ticks are round times. They show where idle time is compressed. */
  paintTicks() {
    const { pen, height } = this,
      { run } = this.player,
      { gst } = run.recording;
    pen.font = tickFont;
    [pen.textAlign, pen.fillStyle] = ["left", this.colour("soft")];
    const ticks = [],
      every = 70 / this.scale; // each stretch of this length offers its roundest time
    for (
      let k = Math.max(Math.floor(this.from / every) - 3, 0);
      k * every <= run.length && this.pixel((k - 2) * every) < 2 * this.width;
      k++
    ) {
      const [early, late] = [run.timeAt(k * every), run.timeAt((k + 1) * every)];
      const size = roundTimes.find((s) => Math.ceil(early / s) * s <= late) ?? 1,
        time = Math.ceil(early / size) * size;
      const text = moment(time),
        x = this.pixel(time === run.frames[0].t ? 0 : run.xAt(time));
      ticks.push({ size, text, x, width: pen.measureText(text).width });
    }
    this.times = [];
    for (const [i, { size, text, x, width }] of ticks.entries()) {
      const yields = ticks.some(
        (other, k) =>
          Math.abs(other.x - x) < Math.max(65, (other.x < x ? other.width : width) + 12) &&
          (other.size > size || (other.size === size && k < i)),
      );
      if (x < this.left || yields) continue;
      this.line(x, height - 16, x, height - 4, "edge", 1);
      this.times.push({ text, x: x + 3, width });
    }
    if (gst && gst <= run.recording.end) {
      const x = this.pixel(run.xAt(gst));
      this.line(x, 0, x, height - 16, "good", 1.5, [5, 3]);
      pen.fillText("GST", x + 3, 6);
    }
  }
}
