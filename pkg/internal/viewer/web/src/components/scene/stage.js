// A scene's stage: actors, links, messages and chains of blocks. Everything is placed in
// percent, by places.js, and keeps its size. Then labels.js moves the texts that are in each other's way.

import { html, set, setText, svg } from "../../dom.js";
import { flightKey, inFlight } from "../cluster/run.js";
import { clamp } from "../cluster/units.js";
import { list } from "../cluster/widgets.js";
import { backdrop } from "./backdrops.js";
import { carrier, colourOf, kindOf, partsOf } from "./cast.js";
import { Chains } from "./chains.js";
import { crackBetween, zigzag } from "./crack.js";
import { describeCast, describeCuts } from "./describe.js";
import { offerTrack } from "./drag.js";
import { Labels } from "./labels.js";
import { identities, isInside, joinLines, layoutFor, placeCast } from "./places.js";
import { hasSize } from "./shapes.js";
import { offer, refill } from "./touch.js";

/** @import { Flight } from "../cluster/types.js" */
/** @import { Palette } from "./cast.js" */
/** @import { Story } from "./story.js" */
/** @import { Touch } from "./touch.js" */
/** @import { Actor, Layout, Placed, Script } from "./types.js" */

const lingers = 0.6; // how long a lost message stays in view, on the run's axis
const mostKept = 3; // so few lost messages stay in view for good
const mostLabels = 5;

/** @type {(element: HTMLElement, x: number, y: number) => void} */
const place = (element, x, y) => {
  element.style.left = `${clamp(x, 0, 100).toFixed(2)}%`;
  element.style.top = `${clamp(y, 0, 100).toFixed(2)}%`;
};

export class Stage {
  #links = svg("svg", {
    class: "fs-links",
    viewBox: "0 0 100 100",
    preserveAspectRatio: "none",
    "aria-hidden": "true",
  });
  #tracks = html("div");
  #actors = html("div");
  #messages = html("div");
  #floor = html("div", { class: "fs-floor" }, this.#links, this.#tracks, this.#actors, this.#messages);
  #description = html("p", { class: "fs-description" });
  element = html("div", { class: "fs-stage" }, this.#description, this.#floor);
  /** @type {Placed[]} */ #cast = [];
  #width = Math.min(innerWidth - 34, 758); // a guess, until the stage is in the page
  #isMeasured = false;
  /** @type {Layout | undefined} */ #layout;
  #labels = new Labels(this.#floor);
  #following = 0;
  #chains;
  #touch;

  /** @type {{id: number, x: number} | undefined} the actor that the reader is dragging */ #held;
  #redraw = () => {};
  #redrawMessages = () => {};

  /** @param {Touch} touch */
  constructor(touch) {
    this.#touch = touch;
    this.#chains = new Chains(touch);
    this.element.append(this.#chains.element, this.#chains.description);
    // A new layout changes the floor's height, so the observer watches an element that has only its width.
    new ResizeObserver(([{ contentRect }]) => {
      if (contentRect.width > 0) requestAnimationFrame(() => this.#resize(contentRect.width));
    }).observe(this.#tracks);
    this.#actors.addEventListener("transitionrun", () => this.#followActors());
  }

  /** @param {number} width */
  #resize(width) {
    this.#width = width;
    this.#isMeasured = true;
    this.#redraw();
    for (const slide of this.#slides()) slide.finish();
    this.#labels.placeActors();
    this.#redrawMessages();
  }

  #slides() {
    return this.#actors.getAnimations({ subtree: true }).filter((animation) => animation instanceof CSSTransition);
  }

  /** Places the labels in each frame, for as long as actors slide to new places. */
  #followActors() {
    if (this.#following) return;
    this.#following = requestAnimationFrame(() => {
      this.#following = 0;
      this.#labels.placeActors();
      this.#labels.placeMessages();
      if (this.#slides().length > 0) this.#followActors();
    });
  }

  /** @param {string} name one of those that SceneOptions.Backdrop lists */
  drawBackdrop(name) {
    const scenery = backdrop(name);
    set(this.element, { "data-backdrop": scenery && name });
    if (scenery) this.#floor.prepend(scenery);
  }

  /**
   * Draws a picture that belongs to no run.
   * @type {(cast: Actor[], layouts: Layout[] | undefined, palette: Palette) => void}
   */
  drawStill(cast, layouts, palette) {
    const layout = layoutFor(layouts, this.#width);
    this.#redraw = () => this.drawStill(cast, layouts, palette);
    this.#fit(
      cast.map((actor) => [actor]),
      layout,
    );
    this.#drawCast(placeCast(cast, layout, 0), 0, () => false, palette);
    setText(this.#description, describeCast(this.#cast));
    this.#labels.placeActors();
  }

  /**
   * Draws everything that changes only from one frame to the next.
   * @type {(story: Story, palette: Palette, frame: number) => void}
   */
  drawFrame(story, palette, frame) {
    const { run, chains } = story;
    if (!this.#isMeasured) this.#width = this.element.clientWidth || this.#width;
    this.#redraw = () => this.drawFrame(story, palette, frame);
    const layout = layoutFor(/** @type {Script} */ (run.recording.scene).layouts, this.#width);
    this.#fit(
      story.cast.map(({ values }) => values),
      layout,
    );
    const isCrashed = (/** @type {number} */ id) => id < run.processes.length && run.life(id, frame) === "down";
    this.#drawCast(placeCast(story.castAt(frame), layout, frame), run.processes.length, isCrashed, palette);
    const cast = this.#cast.map((actor, id) =>
      isCrashed(id) ? { ...actor, mood: "crashed", says: "", needs: 0 } : actor,
    );
    setText(this.#description, `${describeCast(cast)} ${describeCuts(run.cuts.at(frame) ?? [], cast)}`);
    this.#drawLinks(story, frame);
    this.#chains.draw(chains.at(frame) ?? chains.values[0] ?? [], chains.values, palette, this.#width);
    this.#labels.placeActors();
  }

  /**
   * Sizes the stage. Without a layout, one on which everybody always stands in one row is lower.
   * @param {Actor[][]} actors the states of each
   * @param {Layout | undefined} layout
   */
  #fit(actors, layout) {
    this.#layout = layout;
    set(this.#floor, { "data-arranged": Boolean(layout), "data-flat": false, "data-crowded": false });
    this.#floor.style.cssText = layout
      ? `height: ${Number(layout.height)}px; --fs-font: ${Number(layout.font)}px;
         --fs-figure: min(${Number(layout.figure)}px, ${(100 * layout.figure) / layout.width} * var(--fs-percent));
         --fs-prop: ${layout.prop / layout.figure}`
      : "";
    if (layout) return;
    const heights = actors
      .flat()
      .filter(({ kind }) => kind !== "sign")
      .map((actor) => (actor.y ?? 0) + (hasSize(actor) ? (actor.h ?? 0) / 2 : 0));
    set(this.#floor, {
      "data-flat": Math.max(...heights) - Math.min(...heights) < 20,
      "data-crowded": actors.filter((states) => states.some(({ kind, small }) => !kind && !small)).length > 8,
    });
  }

  /** @type {(cast: Placed[], processes: number, isCrashed: (id: number) => boolean, palette: Palette) => void} */
  #drawCast(cast, processes, isCrashed, palette) {
    const held = this.#held;
    this.#cast = cast = joinLines(cast.map((actor, id) => (id === held?.id ? { ...actor, x: held.x } : actor)));
    const keys = identities(cast, processes);
    this.#drawTracks();
    list(
      this.#actors,
      [...cast.keys()],
      (id) => keys[id],
      () => html("div", { class: "fs-actor" }),
      (element, id) => {
        const actor = cast[id],
          crashed = isCrashed(id);
        const colour = colourOf(actor, palette);
        const { x, y, w, h, track, room, ...look } = actor,
          ends = actor.kind === "line" && [x, y, w, h],
          isSized = hasSize(actor),
          isScaled = !isSized && !ends && Boolean(h);
        place(element, ends ? 0 : x, ends ? 0 : y);
        element.style.width = isSized ? `${clamp(w ?? 0, 0, 100)}%` : "";
        element.style.height = isSized || isScaled ? `${clamp(h ?? 0, 0, 100)}%` : "";
        element.style.setProperty("--fs-room", room ? `calc(${room.toFixed(1)} * var(--fs-percent))` : "");
        set(element, {
          "data-holds":
            room === 0 && cast.some((other) => other !== actor && other.kind !== "line" && isInside(other, actor)),
          "data-prop": Boolean(actor.beside) && !actor.name,
          "data-highlight": actor.highlight,
          "data-actor": actor.name,
          "data-kind": kindOf(actor),
          "data-colour": colour,
          "data-mood": actor.mood,
          "data-small": actor.small,
          "data-sized": isSized,
          "data-scaled": isScaled,
          "data-control": Boolean(actor.control),
          "data-short": actor.says?.length === 1,
          "data-crashed": crashed,
        });
        refill(element, [look, ends, colour, crashed], () => partsOf(actor, palette, colour, crashed));
        const slider = track && this.#touch.slider(actor.control);
        if (!slider) return offer(element, this.#touch.actor(id, actor));
        offerTrack(element, track, slider, (at) => {
          this.#held = at === undefined ? undefined : { id, x: at };
          this.#redraw();
        });
      },
    );
  }

  #drawTracks() {
    list(
      this.#tracks,
      this.#cast.flatMap(({ track, y, control }) => (track && this.#touch.slider(control) ? [[...track, y]] : [])),
      String,
      ([from, to, y]) => {
        const element = html("div", { class: "fs-track" });
        place(element, Math.min(from, to), y);
        element.style.width = `${clamp(Math.abs(to - from), 0, 100)}%`;
        return element;
      },
    );
  }

  /** A link is drawn if any message uses it. A crack runs between the ends of the links that are cut. @type {(story: Story, frame: number) => void} */
  #drawLinks({ run }, frame) {
    const cast = this.#cast,
      cuts = run.cuts.at(frame) ?? [];
    const lineOf = (/** @type {number[]} */ ends) =>
      `M${[...ends]
        .sort((a, b) => a - b)
        .map((id) => `${Number(cast[id].x)} ${Number(cast[id].y)}`)
        .join("L")}`;
    const broken = new Set(cuts.map(lineOf)),
      // Among many processes, the links that will be used would give away who leads.
      used = run.flights.filter(({ first }) => first <= frame || run.processes.length <= 3),
      whole = new Set(used.map(({ from, to }) => lineOf([from, to])));
    // Among a few processes, a missing link would give away that no message uses it.
    for (let id = 1; id < run.processes.length && run.processes.length <= 3; id++) whole.add(lineOf([id - 1, id]));
    for (const line of broken) whole.delete(line);
    const crack = cuts.length > 0 ? this.#crack(cuts, broken.size === 1 && whole.size > 1) : "";
    const shapes = [
      ["fs-wire", [...whole].join("")],
      ["fs-wire fs-broken", broken.size <= 2 || !crack ? [...broken].join("") : ""],
      ...(crack ? ["fs-crack", "fs-crack fs-gap"].map((style) => [style, crack]) : []),
    ];
    set(this.#links, { "data-many": whole.size > 8 });
    list(this.#links, shapes, String, ([style, d]) => svg("path", { class: style, d }));
  }

  /** Returns the path of a crack, which is empty if it would run through an actor. @type {(cuts: number[][], isShort: boolean) => string} */
  #crack(cuts, isShort) {
    const cast = this.#cast,
      layout = this.#layout,
      middles = cuts.map(([a, b]) => [(cast[a].x + cast[b].x) / 2, (cast[a].y + cast[b].y) / 2]),
      middle = [0, 1].map((i) => middles.reduce((sum, point) => sum + point[i], 0) / middles.length);
    /** @type {import("./crack.js").Crack | undefined} */
    const crack = layout
      ? crackBetween(cast, cuts, [(100 * layout.figure) / this.#width, (100 * layout.figure) / layout.height])
      : { axis: 0, at: middle[0], from: -2, to: 102 };
    if (!crack) return "";
    const centre = middle[1 - crack.axis];
    return zigzag(isShort ? { ...crack, from: centre - 11, to: centre + 11 } : crack, layout && 1);
  }

  /**
   * Draws what is left of each actor's timer as a ring.
   * @type {(story: Story, frame: number, time: number) => void}
   */
  drawTimers({ run }, frame, time) {
    const timers = run.pending(frame);
    let hasMovedNames = false; // a name stands below the ring
    [...this.#actors.children].forEach((actor, id) => {
      const timer = timers.find(({ p }) => p === id),
        left = timer ? clamp((timer.due - time) / (timer.due - timer.set || 1), 0, 1) : 0,
        ring = actor.querySelector(".fs-timer");
      if (!ring) return;
      hasMovedNames ||= ring.hasAttribute("data-running") !== left > 0;
      set(ring, { "stroke-dasharray": `${(100 * left).toFixed(1)} 100`, "data-running": left > 0 });
    });
    if (!hasMovedNames) return;
    this.#labels.placeActors();
    this.#labels.placeMessages();
  }

  /**
   * Draws the messages at a position on the axis. Infinity is the finished run, and -Infinity the situation before it.
   * @type {(story: Story, palette: Palette, frame: number, x: number, kind: string) => void}
   */
  drawMessages(story, palette, frame, x, kind) {
    const { run } = story;
    this.#redrawMessages = () => this.drawMessages(story, palette, frame, x, kind);
    const isLost = (/** @type {Flight} */ f) => Boolean(f.fate) && x >= f.x1,
      kept = run.flights.filter(({ fate }) => fate === "lost" || fate === "dropped");
    const shown = run.flights.filter(
      (f) =>
        f.first <= frame &&
        x > -Infinity &&
        (f.fate
          ? (kept.length <= mostKept && kept.includes(f)) || x < f.x1 + lingers
          : x < Infinity && inFlight(f, frame)),
    );
    // Between two processes in the country, there is room for large envelopes that fly at different heights.
    const isRoomy = !kind && run.processes.length === 2 && this.element.dataset.backdrop === "country",
      isShort = (/** @type {Flight} */ f) =>
        run.texts[f.text].trim() !== "" && run.texts[f.text].length <= (isRoomy ? 5 : 2);
    set(this.#messages, { "data-many": shown.length > mostLabels, "data-roomy": isRoomy });
    list(
      this.#messages,
      shown,
      (f) => `${flightKey(f)} ${run.texts[f.text]}`,
      (f) =>
        html(
          "div",
          {
            class: "fs-message",
            "data-carrier": kind,
            "data-leftward": this.#cast[f.from].x > this.#cast[f.to].x,
            "data-colour": palette.of(run.texts[f.text]),
            // Messages keep to their side of a link, and a very short label is written on the envelope.
            "data-lane": isShort(f) ? f.n % 3 : this.#cast[f.from].x < this.#cast[f.to].x ? 0 : 2,
            "data-short": isShort(f),
          },
          carrier(kind),
          html("span", {}, run.texts[f.text].trim()),
        ),
      (element, f) => {
        const from = this.#cast[f.from],
          to = this.#cast[f.to],
          reach = f.fate === "cut" ? 0.45 : f.reach;
        const gap = this.#gap(from, to),
          part = gap + clamp((x - f.x0) / (f.x1 - f.x0 || 1), 0, 1) * reach * (1 - 2 * gap);
        const left = from.x + part * (to.x - from.x),
          top = from.y + part * (to.y - from.y);
        place(element, left, top);
        const action = f.fate && isLost(f) ? undefined : this.#touch.flight(f);
        set(element, { "data-lost": isLost(f) });
        offer(element, action);
        element.onclick = null; // by the time of a click, the message has moved on
        element.onpointerdown = action?.act ?? null;
      },
    );
    this.#labels.placeMessages();
  }

  /** Returns the share of a link at each end that its actors cover. @type {(from: Placed, to: Placed) => number} */
  #gap(from, to) {
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    if (!this.#layout) return Math.min(11 / (Math.hypot(dx, dy * 0.6) || 1), 0.4);
    const { figure, height } = this.#layout;
    return Math.min((100 * (figure / 2 + 16)) / (Math.hypot(dx * this.#width, dy * height) || 1), 0.4);
  }
}
