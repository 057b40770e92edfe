// The tab State: the current event of a process, and its fields, timers and disk.

import { button, html, set, setText } from "../../dom.js";
import { duration } from "./units.js";
import { list } from "./widgets.js";
import { fates, travels } from "./run.js";

/** @import { Player } from "./player.js" */
/** @import { History, Run } from "./run.js" */
/** @import { Part } from "./types.js" */

/** @typedef {{ kind: string, text: string, line?: number }} Line */

/** @type {Record<string, string>} */
const verbs = {
  output: "outputs ",
  status: "is now ",
  note: "notes: ",
  write: "writes ",
  sync: "syncs its disk ",
  clock: "clock: ",
  timer: "sets the timer ",
  cancel: "cancels the timer ",
  lost: "the crash loses the write to ",
  prevented: "too late, because the crash came first: ",
  corrupt: "the network corrupts a message into ",
};

/** @type {(run: Run, frame: number) => Line[]} Returns what an event has received and what it has done. */
export const details = (run, frame) => {
  const { effects = [], flight = 0 } = run.frames[frame],
    received = run.flights[flight - 1];
  /** @type {Line[]} */
  const lines = received
    ? [
        {
          kind: "message",
          line: received.line,
          text: run.texts[received.text] + (received.fate ? ` is ${fates[received.fate]}` : ""),
        },
      ]
    : [];
  const urgent = effects.filter((e) => e.kind === "print" || e.kind === "panic");
  for (const e of [...urgent, ...effects.filter((e) => !urgent.includes(e))])
    lines.push({
      kind: e.kind,
      line: e.line,
      text: (Object.hasOwn(verbs, e.kind) ? verbs[e.kind] : "") + run.texts[e.text],
    });
  /** @type {Map<string, {text: number, line?: number, receivers: string[]}>} by message and line */
  const sent = new Map();
  for (const f of run.flights) {
    if (f.first !== frame || f.copy !== 1 || f.from < 0 || run.frames[frame].kind === "earlier") continue;
    const key = `${f.text} ${f.line}`,
      { text, line } = f;
    sent.set(key, {
      text,
      line,
      receivers: [...(sent.get(key)?.receivers ?? []), travels(f) ? run.name(f.to) : "itself"],
    });
  }
  for (const { text, line, receivers } of [...sent.values()].slice(0, 30))
    lines.push({ kind: "send", line, text: `sends to ${receivers.join(", ")}: ${run.texts[text]}` });
  return lines;
};

/** @type {(player: Player, line: number | undefined, verb?: string) => HTMLElement[]} Returns a link to a line of the notebook, or nothing for no line. */
const lineLink = (player, line = 0, verb = "") => {
  const place = player.run.lines[line];
  if (!place) return [];
  const name = place.declaration[0].match(/^func\s*(?:\(.*?\))?\s*([\p{L}\d_]+)/u)?.[1];
  const label = `${verb}${name ? `${name}, ` : ""}line ${place.line}`,
    attributes = { class: "fc-place", title: place.text.trim() };
  return [player.reveal ? button(label, () => player.goToLine(line), attributes) : html("span", attributes, label)];
};

/** @type {(parent: Element, lines: Line[], player: Player) => void} */
export const showLines = (parent, lines, player) =>
  list(
    parent,
    [...lines.entries()],
    (line) => JSON.stringify([line, player.run.lines[line[1].line ?? 0]]),
    ([, { kind, text, line }]) =>
      html(
        "div",
        { class: "fc-line", "data-kind": kind },
        text,
        ...lineLink(player, line, kind === "message" ? "sent by " : ""),
      ),
  );

/**
 * @typedef {object} Row
 * @property {string} key
 * @property {string} name
 * @property {string} value
 * @property {number} depth
 * @property {number} [since] the frame in which it got its value
 * @property {string} [was] its value before the process's latest event, if that has changed it
 * @property {boolean} [open] undefined if it has no parts
 * @property {string} [remark]
 * @property {number} [line] of the notebook that set it
 */

/** @implements {Part} */
export class Inspector {
  heading = html("div", { class: "fc-heading" });
  event = html("div", { class: "fc-cause" });
  lines = html("div", { class: "fc-lines" });
  fields = html("div", { class: "fc-rows", "data-section": "fields" });
  timers = html("div", { class: "fc-rows", "data-section": "timers" });
  disk = html("div", { class: "fc-rows", "data-section": "disk" });
  constants = html("div", { class: "fc-rows", "data-section": "constants" });
  prints = html("div", { class: "fc-lines" });
  note = html("p", { class: "fc-hint" });
  element = html(
    "div",
    {},
    this.heading,
    this.event,
    this.prints,
    this.note,
    this.fields,
    ...[
      ["Disk", this.disk],
      ["Timers", this.timers],
      ["What its latest event did", this.lines],
      ["Fields that do not change in this run", this.constants],
    ].map(([title, rows]) => html("div", { class: "fc-section" }, html("div", { class: "fc-label" }, title), rows)),
  );
  /** @type {Map<string, boolean>} the rows that the reader has opened or closed, by path */
  opened = new Map();

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
  }

  update() {
    const { run, frame, inspected: id, stale, time } = this.player,
      track = run.tracks[id];
    this.showRows(
      this.timers,
      run
        .pending(frame)
        .filter((t) => t.p === id)
        .slice(0, 20)
        .map((t) => ({
          key: `timer ${t.name} ${t.line} ${run.lines[t.line ?? 0]?.line}`,
          line: t.line,
          name: run.texts[t.name],
          value: t.due > time ? `fires in ${duration(t.due - time)}` : "is due",
          depth: 0,
        })),
    );
    if (!stale) return;
    const latest = track.events.frames[track.events.indexAt(frame)] ?? -1,
      condition = run.condition(id, frame);
    setText(this.heading, run.name(id) + (condition && ` · ${condition}`));
    setText(this.event, latest < 0 ? "" : `${run.clock(run.frames[latest].t)}: ${run.texts[run.frames[latest].text]}`);
    const lines = latest < 0 ? [] : details(run, latest),
      first = lines.filter((line) => ["message", "print", "panic", "lost"].includes(line.kind));
    showLines(this.prints, first, this.player);
    showLines(
      this.lines,
      lines.filter((line) => !first.includes(line)),
      this.player,
    );
    const down = run.life(id, frame) === "down";
    setText(
      this.note,
      run.recording.traced
        ? "This run was read from a trace, which does not record fields."
        : down
          ? "The crash has erased its memory."
          : "",
    );

    const fields = this.outline(track.fields, "field", latest),
      varying = (/** @type {Row[]} */ group) =>
        this.hasFailed(group[0].name) ||
        run.varies(Number(group[0].key.split(" ")[0])) ||
        group.some((row) => row.was !== undefined);
    const few = fields.length <= 8;
    this.showRows(this.fields, fields.filter((group) => few || varying(group)).flat());
    this.showRows(this.constants, fields.filter((group) => !few && !varying(group)).flat());
    const unsynced = track.unsynced.at(frame) ?? [];
    this.showRows(
      this.disk,
      this.outline(track.disk, "disk", latest)
        .flat()
        .map((row) => (row.depth === 0 && unsynced.includes(row.name) ? { ...row, remark: "not synced" } : row)),
    );
  }

  /** Reports whether the failed check has blamed the inspected process's field of this name. @param {string} name */
  hasFailed(name) {
    const { failure } = this.player.run.recording;
    return failure?.process === this.player.inspected && failure.field?.toLowerCase() === name.toLowerCase();
  }

  /**
   * Returns the visible rows, in one group for each top-level row. A field that has failed comes
   * first, and the others then open by themselves only if they are small.
   * @param {Map<number, History<string>>} histories
   * @param {string} section
   * @param {number} latest the frame of the process's latest event
   * @returns {Row[][]}
   */
  outline(histories, section, latest) {
    const { run, frame, inspected } = this.player;
    const booted =
      section === "field" && (run.frames[latest]?.kind === "start" || run.life(inspected, frame) === "down");
    /** @type {Map<number, number[]>} */
    const parts = new Map();
    for (const [row, history] of histories) {
      if (history.at(frame)) parts.set(run.rows[row].parent, [...(parts.get(run.rows[row].parent) ?? []), row]);
    }
    const order = (/** @type {number} */ a, /** @type {number} */ b) =>
      run.rows[a].name.startsWith("[")
        ? run.rows[a].name.localeCompare(run.rows[b].name, "en", { numeric: true })
        : a - b;
    const top = (parts.get(-1) ?? []).sort(order),
      failed = top.filter((row) => section === "field" && this.hasFailed(run.rows[row].name)),
      others = top.filter((row) => !failed.includes(row));
    /** @type {(row: number, parent: string, depth: number) => Row[]} */
    const walk = (row, parent, depth) => {
      const history = /** @type {History<string>} */ (histories.get(row)),
        i = history.indexAt(frame),
        { name } = run.rows[row],
        path = `${parent}/${name}`;
      const below = ((depth < 12 && parts.get(row)) || []).sort(order).flatMap((part) => walk(part, path, depth + 1));
      const was = history.frames[i] === latest && !booted ? (history.values[i - 1] ?? "") : undefined;
      const mostRows = failed.length > 0 && others.includes(row) ? 2 : 12;
      const open =
        below.length > 0
          ? (this.opened.get(path) ??
            (!this.player.playing && below.length <= mostRows && below.some((part) => part.was !== undefined)))
          : undefined;
      const inside = below.some((part) => part.was !== undefined) ? history.values[i] : undefined;
      return [
        {
          key: `${row} ${path}`,
          name,
          value: history.values[i],
          depth,
          since: history.frames[i],
          was: was ?? inside,
          open,
        },
        ...(open ? below : []),
      ];
    };
    return [...failed, ...others].map((row) => walk(row, section, 0));
  }

  /** @param {HTMLElement} parent @param {Row[]} rows */
  showRows(parent, rows) {
    if (parent !== this.fields) set(/** @type {Element} */ (parent.parentElement), { hidden: rows.length === 0 });
    set(/** @type {Element} */ (this.lines.parentElement), { hidden: this.lines.childElementCount === 0 });
    list(
      parent,
      rows,
      (row) => `${row.key} ${row.open === undefined}`,
      (row) => {
        const name =
          row.open === undefined
            ? html("span")
            : button("", () => {
                this.opened.set(row.key.slice(row.key.indexOf(" ") + 1), name.getAttribute("aria-expanded") !== "true");
                this.player.refresh();
              });
        set(name, { class: "fc-key" });
        name.style.paddingLeft = `${row.depth}em`;
        const value =
          row.since === undefined
            ? html("span")
            : html("button", { type: "button", title: "Go to the event that set this value" });
        set(value, { class: "fc-value" });
        return html(
          "div",
          { class: "fc-row", "data-name": row.name },
          name,
          html("span", {}, value, html("span", { class: "fc-was" }), ...lineLink(this.player, row.line)),
        );
      },
      (element, row) => {
        const [name, rest] = element.children,
          [value, was] = rest.children;
        setText(name, row.name);
        setText(value, row.value);
        setText(
          was,
          [row.was === "" ? "new" : row.was && row.was !== row.value ? `was ${row.was}` : "", row.remark]
            .filter(Boolean)
            .join(", "),
        );
        set(name, { "aria-expanded": row.open?.toString() });
        set(element, { "data-changed": row.was !== undefined });
        const { since } = row;
        if (since !== undefined) /** @type {HTMLElement} */ (value).onclick = () => this.player.goTo(since);
      },
    );
  }
}
