// A recording, indexed so that its state at any frame can be looked up.

import { clamp, duration, moment } from "./units.js";

/** @import { Flight, Link, Recording, Timer, Verdict } from "./types.js" */

/** @type {(length: number, reached: (index: number) => boolean) => number} Returns the last index that is reached, or -1. */
const lastWhere = (length, reached) => {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (reached(middle)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};

/**
 * The values that one thing has had, each from a frame on.
 * @template T
 */
export class History {
  /** @type {number[]} */ frames = [];
  /** @type {T[]} */ values = [];

  /** @param {number} frame @param {T} value */
  add(frame, value) {
    if (this.frames.at(-1) === frame) this.values.pop();
    else this.frames.push(frame);
    this.values.push(value);
  }

  /** @param {number} frame */
  indexAt(frame) {
    return lastWhere(this.frames.length, (i) => this.frames[i] <= frame);
  }

  /** @param {number} frame @returns {T | undefined} */
  at(frame) {
    return this.values[this.indexAt(frame)];
  }
}

/** @type {<K, T>(histories: Map<K, History<T>>, key: K) => History<T>} */
const historyOf = (histories, key) =>
  histories.get(key) ?? /** @type {History<any>} */ (histories.set(key, new History()).get(key));

/** The histories of one process. */
class Track {
  /** @type {History<string>} */ life = new History();
  /** @type {History<string>} */ status = new History();
  /** @type {History<string>} */ caption = new History();
  /** @type {History<{ text: string, request?: boolean }>} outputs, and requests from outside */ news = new History();
  /** @type {History<number[]>} how many it has and needs */ votes = new History();
  /** @type {History<string[]>} */ unsynced = new History();
  /** @type {History<boolean>} for the answer to an operation */ waiting = new History();
  /** @type {History<boolean>} its own events */ events = new History();
  /** @type {Map<number, History<string>>} by row */ fields = new Map();
  /** @type {Map<number, History<string>>} by row */ disk = new Map();
}

/** @type {(f: Flight) => string} Names a copy of a message, in any branch. */
export const flightKey = (f) => `${f.from}>${f.to}#${f.n}.${f.copy}`;

/** @type {(f: Flight) => boolean} */
export const travels = (f) => f.from !== f.to && f.from >= 0;

/** @type {(f: Flight, frame: number) => boolean} */
export const inFlight = (f, frame) => travels(f) && f.first <= frame && (f.last < 0 || f.last > frame);

/** @type {Record<string, string>} */
export const fates = {
  lost: "lost by the network",
  cut: "lost, because its link is cut",
  crashed: "lost, because its receiver is down",
  dropped: "dropped by you",
  forgot: "lost, because its receiver crashed while it waited",
  damaged: "corrupted beyond reading",
  unsent: "omitted by its sender",
  unheard: "omitted by its receiver",
};

const patience = 25; // typical message delays, after which an answer is overdue

/** Roles and colours look the same in every cluster. Other statuses get one of four tones. */
const fixedTones = new Map([
  ["", "plain"],
  ["follower", "plain"],
  ["backup", "plain"],
  ["scripted", "plain"],
  ["leader", "lead"],
  ["primary", "lead"],
  ["proposer", "lead"],
  ["candidate", "1"],
  ["red", "red"],
  ["blue", "blue"],
  ["green", "green"],
]);

/** @type {(status: string) => string} */
export const firstWord = (status) => status.toLowerCase().match(/\p{L}+/u)?.[0] ?? status;

/** @type {(code: Recording["code"]) => (import("../../host.js").Place & {start: number})[]} */
const linesOf = (code) => {
  /** @type {ReturnType<typeof linesOf>} */
  const all = Array(1); // numbers start at 1
  for (const { cell, first, lines } of code?.declarations ?? []) {
    const start = all.length;
    lines.forEach((text, offset) => all.push({ cell, line: first + offset, text, declaration: lines, offset, start }));
  }
  return all;
};

export class Run {
  /** @type {Map<string, History<Verdict>>} */ verdicts = new Map();
  /** @type {History<Link[]>} */ cuts = new History();
  /** @type {Set<number>} */ varying = new Set();
  /** @type {number[]} the frame of each move */ moveFrames = [];

  /** @param {Recording} recording @param {Map<string, string>} [tones] of another branch, which its statuses keep */
  constructor(recording, tones = new Map()) {
    if (recording.version !== 1)
      throw new Error("This recording comes from another version of Faultline. Run the cell again.");
    this.recording = recording;
    this.frames = recording.frames;
    this.processes = recording.processes;
    this.texts = recording.texts;
    this.flights = recording.flights ?? [];
    this.timers = recording.timers ?? [];
    this.rows = recording.rows ?? [];
    /** The lines of the notebook, by the numbers that the recording uses. Start is the first one of a line's declaration. */
    this.lines = linesOf(recording.code);
    this.tracks = this.processes.map(() => new Track());
    this.frames.forEach((_, i) => this.index(i));
    this.findVarying();
    this.tones = tones;
    this.assignTones();
    /** Pairs of a time and a position, in order. */
    this.axis = [...recording.axis, ...this.frames.map((f) => [f.t, f.x])].sort((p, q) => p[1] - q[1] || p[0] - q[0]);
    this.length = this.axis[this.axis.length - 1][1];
    this.captionRows = this.tracks.map((track) =>
      this.tracks.some((t) => t.caption.frames.length > 0) ? [] : this.simpleRows(track),
    );
    const gaps = this.flights
      .filter((f) => travels(f) && f.due > f.sent)
      .map((f) => f.due - f.sent)
      .sort((a, b) => a - b);
    /** How many decimal places of a second tell this run's events apart. */
    this.decimals = clamp(Math.ceil(10 - Math.log10(recording.controls?.delay || gaps[gaps.length >> 1] || 1e7)), 1, 9);
  }

  /** @param {number} i */
  index(i) {
    const frame = this.frames[i];
    if (frame.move) this.moveFrames[frame.move - 1] = i;
    if (frame.cuts) this.cuts.add(i, frame.cuts);
    for (const v of frame.verdicts ?? []) historyOf(this.verdicts, v.property).add(i, v);
    this.tracks[frame.p]?.events.add(i, true);
    const received = this.flights[(frame.flight ?? 0) - 1];
    if (received?.from < 0 && !received.fate)
      this.tracks[frame.p]?.news.add(i, { text: this.texts[received.text], request: true });
    for (const e of frame.effects ?? [])
      if (e.kind === "output") this.tracks[frame.p]?.news.add(i, { text: this.texts[e.text] });
    for (const s of frame.states ?? []) {
      const track = this.tracks[s.p];
      if (s.life) track.life.add(i, s.life);
      if (s.status !== undefined) track.status.add(i, this.texts[s.status]);
      if (s.caption !== undefined) track.caption.add(i, this.texts[s.caption]);
      if (s.waiting !== undefined) track.waiting.add(i, s.waiting);
      if (s.votes) track.votes.add(i, s.votes);
      if (s.unsynced) track.unsynced.add(i, s.unsynced);
      for (const [row, text] of s.fields ?? []) historyOf(track.fields, row).add(i, this.texts[text]);
      for (const [row, text] of s.disk ?? []) historyOf(track.disk, row).add(i, this.texts[text]);
    }
  }

  /** Many statuses, such as one for each round, are grouped by their first word. */
  assignTones() {
    const { tones } = this,
      statuses = [...new Set(this.tracks.flatMap((track) => track.status.values))]
        .filter((s) => !fixedTones.has(firstWord(s)))
        .sort();
    for (const status of statuses.filter((s) => !tones.has(s))) {
      const sibling =
        statuses.length > 4 ? statuses.find((s) => tones.has(s) && firstWord(s) === firstWord(status)) : undefined;
      tones.set(status, tones.get(sibling ?? "") ?? String(2 + (new Set(tones.values()).size % 4)));
    }
  }

  /** @param {string} status */
  tone(status) {
    return this.tones.get(status) ?? fixedTones.get(firstWord(status)) ?? "plain";
  }

  /** Reports whether a row, or a part of it, takes different values in any process. @param {number} row */
  varies(row) {
    return this.varying.has(row);
  }

  findVarying() {
    for (const [row, { values }] of this.tracks.flatMap(({ fields }) => [...fields])) {
      const first = values.find(Boolean);
      if (!values.some((value) => value && value !== first)) continue;
      for (let r = row; r >= 0 && !this.varying.has(r); r = this.rows[r].parent) this.varying.add(r);
    }
  }

  /** Returns the first two short fields that change, to be shown beside a process. @param {Track} track */
  simpleRows(track) {
    const short = (/** @type {number} */ row) =>
      this.tracks.every((t) => t.fields.get(row)?.values.every((v) => v.length <= 14 && !v.includes("{")) ?? true);
    const isStatus = (/** @type {number} */ row) =>
      this.tracks.some((t) =>
        t.fields.get(row)?.values.some((v) => v && t.status.values.includes(v.replaceAll('"', ""))),
      );
    const rows = [...track.fields.keys()]
      .filter((row) => this.rows[row].parent < 0 && short(row) && !isStatus(row))
      .sort((a, b) => a - b);
    const changing = rows.filter((row) => this.varies(row));
    return (changing.length > 0 || rows.length > 2 ? changing : rows).slice(0, this.processes.length > 8 ? 1 : 2);
  }

  /** @param {number} id @param {number} frame @returns {string[]} The lines beside a process. */
  caption(id, frame) {
    const track = this.tracks[id],
      own = track.caption.at(frame);
    if (own) return own.split("\n").slice(0, 2);
    return this.captionRows[id].flatMap((row) => {
      const value = track.fields.get(row)?.at(frame);
      return value ? [`${this.rows[row].name}: ${value}`] : [];
    });
  }

  /** @param {number} id */
  name(id) {
    return this.processes[id]?.name ?? "outside";
  }

  /** @param {number} id @param {number} frame */
  life(id, frame) {
    return this.tracks[id].life.at(frame) ?? "up";
  }

  /** Returns a process's status, or that it is not running. @param {number} id @param {number} frame */
  condition(id, frame) {
    const life = this.life(id, frame),
      status = this.tracks[id].status.at(frame) ?? "";
    return life === "down" ? "crashed" : life === "paused" ? `${status}${status && ", "}paused` : status;
  }

  /** Says for how long a client has had no answer, if that is overdue. @param {number} id @param {number} frame @param {number} time */
  overdue(id, frame, time) {
    const { waiting } = this.tracks[id],
      i = waiting.indexAt(frame),
      waited = waiting.values[i] ? time - this.frames[waiting.frames[i]].t : 0;
    const { controls, end, more, failure } = this.recording;
    if (waited <= patience * (controls?.delay ?? Infinity))
      return waiting.values[i] && time >= end && !more && !failure ? "no answer" : ""; // nothing more will happen
    const unit = 10 ** Math.floor(Math.log10(waited)); // one digit, so that the text rarely changes
    return `no answer for ${duration(Math.floor(waited / unit) * unit)}`;
  }

  /** @param {number} x */
  frameAt(x) {
    return Math.max(
      lastWhere(this.frames.length, (i) => this.frames[i].x <= x),
      0,
    );
  }

  /** @param {number} time */
  frameAtTime(time) {
    return Math.max(
      lastWhere(this.frames.length, (i) => this.frames[i].t <= time),
      0,
    );
  }

  /** Converts along the axis, from one coordinate to the other. @param {number} value @param {0 | 1} from */
  convert(value, from) {
    const i = lastWhere(this.axis.length, (k) => this.axis[k][from] <= value),
      p = this.axis[Math.max(i, 0)],
      q = this.axis[i + 1];
    if (i < 0 || !q) return p[1 - from];
    return p[1 - from] + ((q[1 - from] - p[1 - from]) * (value - p[from])) / (q[from] - p[from]);
  }

  /** @param {number} x */
  timeAt(x) {
    return Math.floor(this.convert(x, 1));
  }

  /** @param {number} time */
  xAt(time) {
    return this.convert(time, 0);
  }

  /** Writes a moment, precisely enough to tell this run's events apart. @param {number} time */
  clock(time) {
    return moment(time, this.decimals);
  }

  /** @param {number} frame */
  flying(frame) {
    return this.flights.filter((f) => inFlight(f, frame));
  }

  /** Reports whether a message plays no part in a story, because it does not arrive. @param {Flight} f */
  neverArrives(f) {
    return Boolean(this.recording.story) && f.last < 0;
  }

  /** Returns the timers that are set, the earliest first. @param {number} frame @returns {Timer[]} */
  pending(frame) {
    return this.timers.filter((t) => t.first <= frame && (t.last < 0 || t.last > frame)).sort((a, b) => a.due - b.due);
  }

  /** @param {number} frame @param {number} from @param {number} to */
  isCut(frame, from, to) {
    return this.cuts.at(frame)?.some(([a, b]) => a === from && b === to) ?? false;
  }

  /** Returns the frames in which a property becomes violated, or the run fails. */
  violations() {
    const frames = [...this.verdicts.values()].flatMap((h) =>
      h.frames.filter((_, i) => h.values[i].outcome === "violated"),
    );
    return [...frames, ...(this.recording.failure ? [this.recording.failure.frame] : [])].sort((a, b) => a - b);
  }
}
