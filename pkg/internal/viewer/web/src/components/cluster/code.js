// The pane with the notebook's code. It marks the lines that ran in the inspected process's
// latest event, and says beside each line what it did.

import { button, html, set, setText } from "../../dom.js";
import { details } from "./inspector.js";

/** @import { Player } from "./player.js" */
/** @import { Run } from "./run.js" */
/** @import { Part } from "./types.js" */

const handlers = ["start", "deliver", "timer"];

/**
 * Returns the process's events from its latest handler up to a frame. A process that is
 * busy or waits for its disk finishes one handler in several events.
 * @type {(run: Run, id: number, frame: number) => number[]}
 */
const latestHandler = (run, id, frame) => {
  const { events } = run.tracks[id],
    own = events.frames.slice(0, events.indexAt(frame) + 1),
    first = own.findLastIndex((i) => run.frames[i].path || handlers.includes(run.frames[i].kind));
  return first < 0 ? [] : own.slice(first);
};

/**
 * Returns the last line of a path that assigns a field, or else the last that mentions it, or else the last of all.
 * @type {(run: Run, path: number[], field?: string) => number | undefined}
 */
const lineOf = (run, path, field = "") => {
  const uses = field ? path.filter((line) => run.lines[line]?.text.includes(`.${field}`)) : [];
  const assigns = (/** @type {number} */ line) => {
    const [left, right] = run.lines[line].text.split(" = ");
    return right !== undefined && left.includes(`.${field}`);
  };
  return uses.findLast(assigns) ?? uses.at(-1) ?? path.at(-1);
};

/**
 * Returns a line, and the following ones over which its condition continues. Probes report only the first.
 * @type {(lines: ({text: string} | undefined)[], first: number) => number[]}
 */
export const withContinuation = (lines, first) =>
  lines[first + 1] && /(&&|\|\|)\s*$/.test(lines[first]?.text ?? "")
    ? [first, ...withContinuation(lines, first + 1)]
    : [first];

/** @implements {Part} */
export class Code {
  summary = html("summary");
  note = html("p", { class: "fc-hint" });
  body = html("div", { class: "fc-listing", tabindex: 0, role: "group", "aria-label": "Code" });
  element = html("details", { class: "fc-code" }, this.summary, this.note, this.body);
  /** @type {{run: Run, key: string} | undefined} */ shown;

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.element.open = Boolean(player.run.recording.failure);
    this.element.addEventListener("toggle", () => player.refresh());
  }

  update() {
    const { run, frame, inspected, playing, stale } = this.player;
    if (!stale) return;
    set(this.element, { hidden: !run.recording.code });
    if (!run.recording.code) return;
    // Beside a story, an earlier handler would seem to belong to the fault that the reader has chosen.
    const isFault = run.recording.story && !this.player.selection && ["fault", "drop"].includes(run.frames[frame].kind);
    const frames = playing || isFault || !this.element.open ? [] : latestHandler(run, inspected, frame),
      key = `${inspected} ${playing} ${isFault} ${frames}`;
    if (this.shown?.run === run && this.shown.key === key) return;
    this.shown = { run, key };
    const event = run.frames[frames[0]],
      path = run.recording.code.paths?.[(event?.path ?? 0) - 1] ?? [];
    setText(this.summary, event ? `Code that ran at ${run.clock(event.t)}: ${run.texts[event.text]}` : "Code that ran");
    const remarks = this.remarks(frames);
    let note = "";
    if (playing) note = "Pause the run to see which lines ran in an event.";
    else if (isFault) note = "This event is a fault, so no code runs in it.";
    else if (!event)
      note = `No handler of ${run.name(inspected)} has run in this part of the recording. Step forward, or click another process.`;
    else if (path.length === 0)
      note = "No line of the notebook ran in this event. Step back, or click another process.";
    setText(this.note, note);
    this.list(path, remarks);
  }

  /** Returns what each line did in these frames. @param {number[]} frames */
  remarks(frames) {
    const { run } = this.player,
      { failure, story } = run.recording;
    /** @type {Map<number, {kind: string, text: string}[]>} */
    const remarks = new Map();
    /** @type {(line: number, kind: string, text: string) => unknown} */
    const add = (line, kind, text) => remarks.set(line, [...(remarks.get(line) ?? []), { kind, text }]);
    const isBreach = story?.some(({ breach, frame = -1 }) => breach && frames.includes(frame));
    for (const { line, kind, text } of frames.flatMap((i) => details(run, i)))
      if (line && kind !== "message")
        add(Math.max(...withContinuation(run.lines, line)), isBreach && kind === "note" ? "breach" : kind, text);
    if (failure && frames.includes(failure.frame))
      failure.calls?.forEach((line, i) => add(line, "panic", i === 0 ? "panics here" : "makes the call that panics"));
    return remarks;
  }

  /** Lists each function that ran, and scrolls to a panic, to the wrong field, to a story's note, or to the line that was reached last. @param {number[]} path @param {ReturnType<Code["remarks"]>} remarks */
  list(path, remarks) {
    const { player } = this,
      { lines, recording } = player.run,
      ran = new Set(path.flatMap((line) => withContinuation(lines, line))),
      panics = recording.failure?.calls?.[0] ?? 0;
    const noted =
      recording.story &&
      [...remarks].find(([, said]) => said.some(({ kind }) => ["note", "breach"].includes(kind)))?.[0];
    const target = remarks.get(panics)?.some(({ kind }) => kind === "panic")
      ? panics
      : (noted ?? lineOf(player.run, path, recording.failure?.field));
    /** @type {HTMLElement | undefined} */
    let focus;
    /** @param {number} line */
    const row = (line) => {
      const place = lines[line],
        said = remarks.get(line) ?? [];
      const element = html(
        "div",
        { class: "fc-source", "data-ran": ran.has(line) },
        player.reveal
          ? button(String(place.line), () => player.goToLine(line), {
              "aria-label": `Go to line ${place.line}${ran.has(line) ? ", which ran" : ""}`,
              title: "Go to this line in the notebook",
              tabindex: ran.has(line) ? 0 : -1,
            })
          : html("span", {}, String(place.line)),
        html(
          "div",
          {},
          html("code", {}, place.text),
          ...said.slice(0, 6).map(({ kind, text }) => html("span", { class: "fc-remark", "data-kind": kind }, text)),
          ...(said.length > 6 ? [html("span", { class: "fc-remark" }, `and ${said.length - 6} more`)] : []),
        ),
      );
      if (line === target) focus = element;
      return element;
    };
    const starts = new Set([...path, ...remarks.keys()].flatMap((line) => lines[line]?.start ?? []));
    this.body.replaceChildren(
      ...[...starts].map((start) =>
        html(
          "div",
          { class: "fc-function" },
          ...lines.flatMap((place, line) => (place?.start === start ? [row(line)] : [])),
        ),
      ),
    );
    if (focus) this.body.scrollTop = focus.offsetTop - this.body.clientHeight * 0.6;
  }
}
