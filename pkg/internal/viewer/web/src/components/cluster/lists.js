// The tabs Messages and Events. They also make everything that the stage and the
// diagram show available to the keyboard and to screen readers.

import { button, html, set, setText } from "../../dom.js";
import { plural } from "../../plural.js";
import { duration } from "./units.js";
import { buttons, list, marker } from "./widgets.js";
import { details, showLines } from "./inspector.js";
import { fates, flightKey, inFlight } from "./run.js";
import { moveMessage } from "./session.js";

/** @import { Player } from "./player.js" */
/** @import { Session } from "./session.js" */
/** @import { Flight, Part } from "./types.js" */

/** @type {(player: Player, f: Flight) => string} Says where a message is at the current moment. */
const whereabouts = ({ run, frame, time }, f) => {
  if (f.first > frame) return "It has not been sent yet.";
  if (!inFlight(f, frame))
    return f.fate ? `It was ${fates[f.fate]}.` : `It was delivered at ${run.clock(run.frames[f.last].t)}.`;
  if (run.neverArrives(f)) return "It does not arrive in this recording.";
  if (f.due < 0) return "It is held until you deliver it.";
  return f.due >= time
    ? `It arrives in ${duration(f.due - time)}.`
    : `It waits for ${run.name(f.to)}, which is paused or busy.`;
};

/** @implements {Part} */
export class Messages {
  heading = html("div", { class: "fc-heading" });
  content = html("div");
  fate = html("div", { class: "fc-cause" });
  selected = html("div", { class: "fc-selected" }, this.heading, this.content, this.fate);
  count = html("span", { class: "fc-label" });
  all = html("span", { class: "fc-buttons" });
  rows = html("div", { class: "fc-list" });
  element = html("div", {}, this.selected, html("div", { class: "fc-spread" }, this.count, this.all), this.rows);

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
  }

  update() {
    const { player, session } = this,
      { run, frame, flight } = player;
    if (flight) setText(this.fate, `Sent at ${run.clock(flight.sent)}. ${whereabouts(player, flight)}`);
    if (!player.stale) return;
    set(this.selected, { hidden: !flight });
    if (flight) {
      setText(
        this.heading,
        `${run.name(flight.from)} → ${run.name(flight.to)}${flight.copy > 1 ? ", a duplicate" : ""}`,
      );
      showLines(this.content, [{ kind: "message", text: run.texts[flight.text], line: flight.line }], player);
    }
    const flying = run.flying(frame),
      most = player.playing ? 15 : 200;
    setText(
      this.count,
      `${flying.length ? plural(flying.length, "message") : "No messages"} in flight${flying.length > most ? `; the oldest ${most} are listed` : ""}`,
    );
    const all = (/** @type {string} */ kind) => () =>
      session.move({ kind, messages: flying.map((f) => moveMessage(run, f)) });
    buttons(
      this.all,
      session.controls
        ? [
            ["Deliver all", "deliver"],
            ["Drop all", "drop"],
          ].map(([label, kind]) => ({ label, act: all(kind), disabled: flying.length === 0 }))
        : [],
    );
    list(
      this.rows,
      flying.slice(0, most),
      (f) => `${flightKey(f)} ${run.texts[f.text]}`,
      (f) => {
        const row = button(marker(run.recording.kinds[f.kind]), () => player.select({ message: flightKey(f) }), {
          "data-message": flightKey(f),
        });
        row.append(html("b", {}, `${run.name(f.from)} → ${run.name(f.to)}`), html("span", {}, run.texts[f.text]));
        return row;
      },
      (row, f) => set(row, { "aria-pressed": String(f === flight) }),
    );
  }
}

/** @implements {Part} */
export class Events {
  filter = html(
    "select",
    { "aria-label": "Which events to list" },
    ...["All events", "Events of the inspected process", "Events that printed something"].map((text) =>
      html("option", {}, text),
    ),
  );
  rows = html("div", { class: "fc-list fc-events" });
  none = html("p", { class: "fc-hint" }, "There are no such events.");
  element = html("div", {}, html("div", { class: "fc-sticky" }, this.filter), this.none, this.rows);

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.filter.addEventListener("change", () => player.refresh());
  }

  update() {
    const { player } = this,
      { run, frame } = player;
    if (!player.stale) return;
    const printed = (/** @type {number} */ i) =>
      (run.frames[i].effects ?? []).filter((e) => ["print", "panic", "note"].includes(e.kind));
    const tests = [
      () => true,
      (/** @type {number} */ i) => run.frames[i].p === player.inspected,
      (/** @type {number} */ i) => printed(i).length > 0,
    ];
    const matching = [...run.frames.keys()].filter(tests[this.filter.selectedIndex]),
      at = matching.findLastIndex((i) => i <= frame);
    const shown = matching.slice(Math.max(at - 25, 0), Math.max(at, 0) + 25);
    set(this.none, { hidden: shown.length > 0 });
    list(
      this.rows,
      shown,
      (i) => `${i} ${run.frames[i].t} ${run.texts[run.frames[i].text]}`,
      (i) => {
        const row = button(html("span", { class: "fc-when" }, run.clock(run.frames[i].t)), () => player.goTo(i));
        row.append(html("span", {}, run.texts[run.frames[i].text]));
        return html("div", {}, row, html("div", { class: "fc-lines" }));
      },
      (element, i) => {
        set(element, { "aria-current": i === frame && "true", "data-future": i > frame });
        showLines(
          element.children[1],
          i === frame && !player.playing
            ? details(run, i)
            : printed(i).map((e) => ({ kind: e.kind, text: run.texts[e.text] })),
          player,
        );
      },
    );
    const current = this.rows.children[shown.indexOf(matching[at])],
      panel = this.element.parentElement;
    if (current instanceof HTMLElement && panel) panel.scrollTop = current.offsetTop - panel.clientHeight / 2.5;
  }
}
