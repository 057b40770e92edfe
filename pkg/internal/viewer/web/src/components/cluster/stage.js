// The stage: processes with their status and timers, links, and messages in flight.

import { stageWidth } from "./boxes.js";
import { Bubbles } from "./bubbles.js";
import { captionMargins, createCaption } from "./captions.js";
import { html, set, svg } from "../../dom.js";
import { zigzag } from "../scene/crack.js";
import { palm } from "../scene/shapes.js";
import { createEnvelope, createFigure, createPlate, lookOf } from "./figures.js";
import { clamp } from "./units.js";
import { list, onActivate } from "./widgets.js";
import { Labels } from "./labels.js";
import { describeCuts } from "./overview.js";
import { createPartition, sidesAt } from "./partition.js";
import { flightKey, inFlight, travels } from "./run.js";
import { Swarm, messageSize } from "./swarm.js";
import { Terms } from "./terms.js";

/** @import { Box } from "./boxes.js" */
/** @import { Player } from "./player.js" */
/** @import { Spot } from "./labels.js" */
/** @import { Run } from "./run.js" */
/** @import { Flight, Part, Process, Timer } from "./types.js" */

const lingers = 0.5; // how long a lost message stays in view, on the time axis
const fewMessages = 14; // up to this many get labels
const manyMessages = 40; // beyond this many, those that move are drawn together

/** @type {(run: Run, from: number, to: number, part: number) => [number, number]} Returns a point on a link's right-hand lane. */
const along = (run, from, to, part) => {
  const p = run.processes[from],
    q = run.processes[to],
    length = Math.hypot(q.x - p.x, q.y - p.y) || 1;
  const [dx, dy] = [(q.x - p.x) / length, (q.y - p.y) / length],
    gap = Math.min(run.recording.radius + 18, length * 0.4);
  const distance = gap + part * (length - 2 * gap),
    lane = run.recording.radius > 20 ? 9 : 5;
  return [p.x + dx * distance - dy * lane, p.y + dy * distance + dx * lane];
};

/** @type {(x: number, y: number) => string} */
const translate = (x, y) => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

/** @implements {Part} */
export class Stage {
  ground = svg("g");
  links = svg("g", { "aria-hidden": "true" });
  processes = svg("g");
  messages = svg("g", { "aria-hidden": "true" });
  swarm = new Swarm();
  labels = new Labels((message) => this.player.select({ message }));
  bubbles = new Bubbles();
  element = svg(
    "svg",
    { class: "fc-stage", viewBox: "0 0 560 320", role: "group", "aria-label": "Processes and messages" },
    this.ground,
    this.links,
    this.processes,
    this.swarm.element,
    this.messages,
    this.labels.element,
    this.bubbles.element,
  );
  scenery = html(
    "div",
    { class: "fc-sea" },
    html("div", { class: "fc-island", "data-colour": "" }, this.element),
    palm(),
  );
  /** @type {Timer[]} */ timers = [];
  /** @type {Flight[]} those in flight, and those that were lost a moment ago */ visible = [];
  /** The smallest font size, in the stage's units. */
  least = 0;
  /** What the links were last drawn from. @type {unknown[]} */ network = [];
  /** @type {WeakMap<Flight, string>} identifies a message's element */ keys = new WeakMap();
  /** @type {WeakMap<Element, Box[]>} where the texts of a plate or a caption are, relative to their process */ extents =
    new WeakMap();
  /** @type {Box[]} where all names and captions are */ texts = [];
  /** @type {{ run?: Run, least?: number, above: number, below: number }} the room for captions beyond the stage */ margins =
    { above: 0, below: 0 };
  /** @type {string[]} what is shown of each process, in words */ states = [];

  /** @param {Player} player @param {() => void} offerMoves is called when a key has selected a process */
  constructor(player, offerMoves) {
    this.player = player;
    this.offerMoves = offerMoves;
    this.terms = new Terms(player.run);
    let isOnMessage = false;
    this.element.addEventListener("pointerdown", (event) => {
      const target = /** @type {Element} */ (event.target),
        caught = target.closest(".fc-process") ? undefined : this.swarm.find(event);
      if (caught) player.select({ message: flightKey(caught) });
      isOnMessage = Boolean(caught ?? target.closest(".fc-message, .fc-labels"));
    });
    // The moves for a selected message can push the stage down, so the click may land on something else.
    const click = (/** @type {MouseEvent} */ event) => {
      if (isOnMessage && event.detail > 0) event.stopPropagation();
      else if (event.target === this.element) player.select(undefined);
    };
    this.element.addEventListener("click", click, { capture: true });
  }

  /** Keeps texts at 12 pixels or more where the stage is scaled down to the width of a phone. */
  measure() {
    const scale = this.element.getBoundingClientRect().width / stageWidth;
    this.least = scale > 0 && scale < 0.75 ? Math.ceil(12 / Math.max(scale, 0.5)) : 0;
  }

  update() {
    const { run, frame, stale, atEvent, selection } = this.player;
    if (stale) {
      if (this.terms.run !== run) this.terms = new Terms(run);
      const here = run.frames[frame],
        received = atEvent ? run.flights[(here.flight ?? 0) - 1] : undefined;
      this.timers = run.pending(frame);
      const selected = this.player.flight;
      this.visible = run.flights
        .filter((f) => !run.neverArrives(f) || f === selected || (atEvent && f.first === frame))
        .filter(
          (f) =>
            inFlight(f, frame) ||
            (travels(f) && (f === received || (f.fate && f.first <= frame && f.x1 + lingers > here.x))),
        );
      const network = [run, run.cuts.at(frame), selection];
      if (network.some((part, i) => part !== this.network[i])) this.drawLinks();
      this.network = network;
      this.makeRoom();
      list(
        this.processes,
        run.processes,
        (p) => JSON.stringify([p, run.processes.indexOf(p), run.recording.radius]),
        (p) => this.createProcess(p),
        (g, p) => this.drawProcess(g, p),
      );
      this.texts = run.processes.flatMap((p, id) =>
        [...this.processes.children[id].querySelectorAll(".fc-plate, .fc-caption > g")]
          .flatMap((element) => this.extents.get(element) ?? [])
          .map((box) => ({ ...box, x: p.x + box.x, y: p.y + box.y })),
      );
    }
    this.drawTimers();
    this.bubbles.draw(this.player, this.least, this.texts);
    this.drawMessages();
  }

  /** Gives the stage the margins that the captions of this run need. */
  makeRoom() {
    const { run } = this.player,
      { least } = this;
    if (this.margins.run === run && this.margins.least === least) return;
    this.margins = { run, least, ...captionMargins(run, least) };
    this.element.style.marginBlock = [this.margins.above, this.margins.below]
      .map((margin) => `${((100 * margin) / stageWidth).toFixed(1)}%`)
      .join(" ");
  }

  /** Remembers where an element's texts are, and returns it. @param {{ element: SVGElement, boxes: Box[] }} drawn */
  keep({ element, boxes }) {
    this.extents.set(element, boxes);
    return element;
  }

  drawLinks() {
    const { player } = this,
      { run, frame, selection } = player;
    const sides = sidesAt(run, frame);
    list(
      this.ground,
      sides ? [sides] : [],
      (s) => JSON.stringify([s, run.processes]),
      (s) => createPartition(run, s),
    );
    set(this.scenery, { "data-split": Boolean(sides) });
    set(this.links, { "data-many": run.recording.links.length > 30 });
    list(
      this.links,
      run.recording.links,
      String,
      (link) => {
        const g = svg(
          "g",
          { class: "fc-link", "data-link": link.join(" ") },
          svg("path"),
          svg("g", { class: "fc-cut" }, svg("path", { class: "fs-crack" }), svg("path", { class: "fs-crack fs-gap" })),
          svg("path", { class: "fc-hit" }),
        );
        g.addEventListener("click", (event) =>
          player.select({ link: event.detail > 0 ? this.nearestLink(event) : link }),
        );
        return g;
      },
      (g, [a, b]) => {
        const p = run.processes[a],
          q = run.processes[b],
          d = `M${p.x} ${p.y}L${q.x} ${q.y}`;
        const forth = run.isCut(frame, a, b),
          back = run.isCut(frame, b, a),
          angle = (Math.atan2(q.y - p.y, q.x - p.x) * 180) / Math.PI;
        const selected = selection && "link" in selection && String(selection.link) === String([a, b]);
        const cracked = Boolean(sides && sides[a] !== sides[b] && sides[a] >= 0 && sides[b] >= 0);
        set(g, {
          "data-cut": forth || back,
          "data-cracked": cracked && run.processes.length > 4,
          "data-selected": Boolean(selected),
          "data-client": Boolean(q.client) && run.processes.length > 3,
        });
        set(g.children[0], { d, class: forth || back ? "fs-wire fs-broken" : "fs-wire" });
        set(g.children[2], { d });
        // A cut in one direction has a crack across that lane only.
        const crack =
          (forth || back) && !cracked && zigzag({ axis: 0, at: 0, from: back ? -42 : 0, to: forth ? 42 : 0 }, 4);
        for (const path of g.children[1].children) set(path, { d: crack });
        set(g.children[1], {
          transform: `${translate((p.x + q.x) / 2, (p.y + q.y) / 2)} rotate(${angle.toFixed()}) scale(.55)`,
        });
      },
    );
  }

  /** Returns the link that is nearest to a click, because the areas that take clicks overlap. @param {MouseEvent} event */
  nearestLink({ clientX, clientY }) {
    const { processes, recording } = this.player.run,
      { x, y } = new DOMPoint(clientX, clientY).matrixTransform(this.element.getScreenCTM()?.inverse());
    const distance = (/** @type {number[]} */ link) => {
      const [p, q] = link.map((id) => processes[id]),
        [dx, dy] = [q.x - p.x, q.y - p.y],
        part = clamp(((x - p.x) * dx + (y - p.y) * dy) / (dx * dx + dy * dy || 1), 0, 1);
      return Math.hypot(x - p.x - part * dx, y - p.y - part * dy);
    };
    return recording.links.reduce((a, b) => (distance(b) <= distance(a) ? b : a));
  }

  /** @param {Process} p */
  createProcess(p) {
    const { player } = this,
      id = player.run.processes.indexOf(p),
      r = player.run.recording.radius;
    const ring = (/** @type {number} */ radius) =>
      svg("circle", { class: "fc-timer", r: radius, pathLength: 100, transform: "rotate(-90)" });
    const g = svg(
      "g",
      { class: "fc-process", transform: translate(p.x, p.y), role: "button", tabindex: 0, "data-process": id },
      svg("circle", { class: "fc-halo", r: r + 11 }),
      ring(r + 5),
      ring(r + 9),
      svg("g", { class: "fc-body" }),
      svg("g"),
      svg("g", { class: "fc-caption" }),
    );
    onActivate(g, (byKey) => {
      player.select({ process: id });
      if (byKey) this.offerMoves();
    });
    return g;
  }

  /** @param {SVGGElement} g @param {Process} p */
  drawProcess(g, p) {
    const { run, frame, time, selection, atEvent } = this.player,
      { terms, least } = this,
      id = run.processes.indexOf(p);
    const { failure, radius } = run.recording,
      term = terms.has(id) ? terms.term(id, frame) : undefined,
      votes = run.tracks[id].votes.at(frame) ?? terms.votes(id, frame),
      overdue = run.overdue(id, frame, time);
    let condition = run.condition(id, frame),
      caption = run.caption(id, frame);
    if (overdue) [condition, ...caption] = overdue.split(/ (?=for)/);
    if (term !== undefined && run.life(id, frame) !== "down" && !run.tracks[id].caption.at(frame))
      caption = [`term ${term}`];
    if (p.byzantine && !/byzantine/i.test(condition) && run.life(id, frame) === "up")
      condition = `Byzantine ${condition}`.trim();
    const failed = failure?.process === id && frame >= failure.frame;
    const tally = votes?.[1] && `${votes[0]} of ${votes[1]} votes`,
      unwritten = [describeCuts(run, id, frame), failed && "failed the check"].filter(Boolean).join(", ");
    this.states[id] = [condition || "running", ...caption, tally, unwritten].filter(Boolean).join(", ");
    set(g, {
      "aria-description": unwritten || undefined, // its name is its visible text
      "data-overdue": Boolean(overdue),
      "data-life": run.life(id, frame),
      "data-tone": run.tone(run.tracks[id].status.at(frame) ?? ""),
      "data-acting": atEvent && run.frames[frame].p === id,
      "data-failed": failed,
      "aria-pressed": String(Boolean(selection && "process" in selection && selection.process === id)),
    });
    const look = lookOf(run, id, frame, term, failed || Boolean(overdue));
    list(g.children[3], [look], JSON.stringify, () => createFigure(look, radius));
    list(g.children[4], [`${votes} ${least}`], String, () => this.keep(createPlate(p.name, votes, radius, least)));
    list(
      g.children[5],
      [caption],
      () => JSON.stringify([condition, caption, least, this.margins.above, this.margins.below]),
      () => this.keep(createCaption(run, p, condition, caption, least, this.margins)),
    );
  }

  /** Each ring shows what is left of one of the process's next two timers. */
  drawTimers() {
    const { time } = this.player;
    [...this.processes.children].forEach((g, id) => {
      const timers = this.timers
        .filter((t) => t.p === id)
        .slice(0, 2)
        .sort((a, b) => a.name - b.name);
      for (const i of [0, 1]) {
        const t = timers[i],
          left = t ? clamp((t.due - time) / (t.due - t.set || 1), 0, 1) : 0;
        set(g.children[1 + i], {
          "stroke-dasharray": `${(100 * left).toFixed(1)} 100`,
          visibility: left > 0 ? undefined : "hidden",
        });
      }
    });
  }

  /** @param {Flight} f */
  createMessage(f) {
    const { player } = this,
      kind = player.run.recording.kinds[f.kind],
      key = flightKey(f);
    const p = player.run.processes[f.from],
      q = player.run.processes[f.to],
      size = messageSize(player.run, this.least);
    const tail = {
      class: "fc-tail",
      d: "M0-.7L-3.8 0L0 .7",
      transform: `rotate(${((Math.atan2(q.y - p.y, q.x - p.x) * 180) / Math.PI).toFixed()}) scale(${size})`,
    };
    const g = svg(
      "g",
      { class: "fc-message", "data-colour": kind.colour, "data-message": key, "data-kind": kind.name },
      svg("circle", { class: "fc-hit" }),
      svg("path", tail),
      createEnvelope(kind.shape, size),
      svg("path", { class: "fc-cross", d: "M-8-8L8 8M-8 8L8-8" }),
      svg("title", {}, player.run.texts[f.text]),
    );
    g.addEventListener("pointerdown", () => player.select({ message: key })); // by the time of a click, it has moved on
    return g;
  }

  /** @param {Flight} f */
  keyOf(f) {
    const { run } = this.player;
    let key = this.keys.get(f);
    if (!key) this.keys.set(f, (key = `${flightKey(f)} ${f.kind} ${run.processes.length} ${run.texts[f.text]}`));
    return key;
  }

  /** Reports whether a story has stopped at the loss of a message. That is the event that sends it. @param {Flight} f */
  isLostHere(f) {
    const { run, frame, atEvent } = this.player;
    return Boolean(run.recording.story) && atEvent && f.fate === "lost" && f.last === frame;
  }

  drawMessages() {
    const { run, frame, x, selection, stale } = this.player;
    const shown = this.visible.filter((f) => !f.fate || inFlight(f, frame) || x < f.x1 + lingers);
    /** @type {Map<string, number>} how many messages wait on each link */
    const waiting = new Map();
    /** @type {Spot[]} */
    const spots = [];
    const progress = (/** @type {Flight} */ f) => (x >= f.x1 ? 1 : clamp((x - f.x0) / (f.x1 - f.x0), 0, 1)) * f.reach;
    const crowded = this.player.playing && shown.length > manyMessages,
      selected = selection && "message" in selection ? selection.message : "";
    const swarms = (/** @type {Flight} */ f) =>
      crowded && f.due >= 0 && x < f.x1 && !(selected && selected === flightKey(f));
    this.swarm.draw(
      run,
      shown.filter(swarms).map((flight) => {
        const at = along(run, flight.from, flight.to, progress(flight));
        return { flight, x: at[0], y: at[1] };
      }),
    );
    list(
      this.messages,
      shown.filter((f) => !swarms(f)),
      (f) => `${this.keyOf(f)} ${this.least}`,
      (f) => this.createMessage(f),
      (g, f) => {
        const flying = inFlight(f, frame),
          done = x >= f.x1 || this.isLostHere(f);
        let part = done ? f.reach : progress(f);
        const held = flying && f.due < 0 && !f.fate && !(run.neverArrives(f) && f.first === frame);
        if (held || (flying && done && this.player.time > f.due)) {
          // they queue up, the oldest in front
          const link = `${f.from} ${f.to}`,
            place = waiting.get(link) ?? 0;
          waiting.set(link, place + 1);
          part = (held ? 0.72 : 1) * 0.76 ** place;
        }
        const at = along(run, f.from, f.to, part);
        set(g, { transform: translate(...at), "data-lost": Boolean(f.fate) && done && !flying });
        set(g.children[0], { r: Math.max(16, 1.25 * this.least) }); // at least 24 pixels across
        if (stale)
          set(g, {
            "data-held": held,
            "data-selected": selected === flightKey(f),
          });
        if (shown.length <= fewMessages) spots.push({ flight: f, x: at[0], y: at[1] });
      },
    );
    this.labels.draw(run, spots, this.least, [...this.texts, ...this.bubbles.shown.map(({ box }) => box)]);
  }
}
