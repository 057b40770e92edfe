// The header with the goal and the properties, the transport bar, and the line that
// narrates the current event.

import { button, html, set, setText } from "../../dom.js";
import { goalPrefix } from "../scene/earlier.js";
import { plain } from "./plain.js";
import { travels } from "./run.js";
import { Terms } from "./terms.js";
import { shorten } from "./units.js";
import { buttons, icon, list, marker, textWidth } from "./widgets.js";

/** @import { Player } from "./player.js" */
/** @import { Run } from "./run.js" */
/** @import { Session } from "./session.js" */
/** @import { Part } from "./types.js" */
/** @import { Choice } from "./widgets.js" */

/** @implements {Part} */
export class Header {
  title = html("div", { class: "fc-title" });
  properties = html("div", { class: "fc-buttons fc-properties", role: "group", "aria-label": "Properties" });
  goal = html("div", { class: "fc-goal" });
  more = button(
    "more",
    () => {
      this.expanded = !this.expanded;
      this.player.refresh();
    },
    { class: "fc-more" },
  );
  alert = html("div", { class: "fc-alert", role: "status" });
  badge = html("div", { class: "fc-badge", role: "status" });
  text = html("div", { class: "fc-text" }, this.badge, this.goal, this.alert, this.more);
  element = html("div", { class: "fc-header" }, this.title, this.properties, this.text);
  expanded = false;
  /** Is set when the reader has asked to see each of the properties that hold. */
  listed = false;
  measured = "";

  /** @param {Player} player @param {import("./types.js").Program["progress"]} progress */
  constructor(player, progress) {
    this.player = player;
    this.progress = progress;
  }

  update() {
    const { player } = this,
      { run, frame } = player,
      { title = "", goal = "", notes = [], failure, reached } = run.recording;
    if (!player.stale) return;
    setText(this.title, title);
    const unstated = failure && !failure.stated;
    const reasons =
      unstated && (frame >= failure.frame || !run.recording.controls) ? [failure.text.replaceAll("`", "")] : [];
    /** @type {Choice[]} */
    let chips = [...run.verdicts].map(([name, history]) => {
      const { outcome, reason } = history.at(frame) ?? history.values[0];
      const at =
        outcome === "holds"
          ? history.frames.find((f, i) => f > frame && history.values[i].outcome === "violated")
          : history.frames[Math.max(history.indexAt(frame), 0)];
      const subject = name.includes(" ") ? `“${name}”` : name.charAt(0).toUpperCase() + name.slice(1);
      if (outcome !== "holds")
        reasons.push(`${subject} is ${outcome === "violated" ? "violated" : "not known"}: ${reason ?? ""}`);
      const label = `${{ holds: "✓", violated: "✗" }[outcome] ?? "?"} ${name}${outcome === "holds" && at !== undefined ? ` until ${run.clock(run.frames[at].t)} →` : ""}`;
      return {
        key: name,
        label,
        tone: outcome === "holds" && at !== undefined ? "doomed" : outcome,
        disabled: at === undefined,
        title: at === undefined ? "It holds in the rest of this recording" : "Go to the violation",
        act: () => player.goTo(at ?? frame),
      };
    });
    const holding = chips.filter((chip) => chip.tone === "holds");
    if (holding.length > 2 && !this.listed)
      chips = [this.summary(holding), ...chips.filter((chip) => chip.tone !== "holds")];
    const waiting = [...run.processes.keys()].filter((id) => run.overdue(id, frame, player.time));
    if (waiting.length > 0)
      chips.push({
        key: " waiting",
        label: `✗ ${run.name(waiting[0])}: ${run.overdue(waiting[0], frame, player.time)}`,
        tone: "bad",
        title: "Select the client that is waiting",
        act: () => player.select({ process: waiting[0] }),
      });
    if (failure) chips.push(...this.losses(failure.frame));
    if (failure?.cause !== undefined)
      chips.push({
        key: " cause",
        label: `likely cause at ${run.clock(run.frames[failure.cause].t)}`,
        tone: "bad",
        title: "Go to the event in which the node probably went wrong",
        act: () => {
          player.select(undefined);
          player.goTo(failure.cause ?? 0);
          player.inspected = failure.process;
        },
      });
    if (failure && failure.cause !== failure.frame && !run.recording.story)
      chips.push({
        key: "",
        label: unstated ? `✗ fails at ${run.clock(failure.at)}` : "✗ the failure",
        tone: "violated",
        disabled: false,
        title: "Go to the failure",
        act: () => {
          player.select(undefined);
          player.goTo(failure.frame);
          if (failure.process >= 0) player.inspected = failure.process;
        },
      });
    buttons(this.properties, chips);
    const words = [goal, ...notes].join(" ").trim();
    const won = reached !== undefined && reached >= 0 && frame >= reached;
    const key = goalPrefix + goal,
      wonBefore = Boolean(this.progress?.get(key));
    if (won && !wonBefore) this.progress?.set(key, { goals: [goal] });
    setText(this.badge, won ? "✓ Goal reached" : wonBefore ? "✓ Reached before" : "○ Goal");
    set(this.badge, { hidden: reached === undefined || (reasons.length > 0 && !won) });
    setText(this.goal, words);
    setText(this.alert, reasons.join(" "));
    set(this.text, {
      "data-expanded": this.expanded,
      "data-reached": won,
      "data-alert": reasons.length > 0,
      "data-reserved": run.verdicts.size > 0 || Boolean(unstated),
    });
    const shown = reasons.length > 0 ? this.alert : this.goal;
    if (this.measured !== `${this.expanded}${won}${shown.textContent}` && shown.clientWidth > 0) {
      // measuring forces a layout
      this.measured = `${this.expanded}${won}${shown.textContent}`;
      this.more.hidden = !this.expanded && shown.scrollHeight <= shown.clientHeight + 2;
      setText(this.more, this.expanded ? "less" : "more");
    }
  }

  /** Returns a button for the latest crash of each process that has lost a write up to a frame's time. @param {number} until @returns {Choice[]} */
  losses(until) {
    const { player } = this,
      { frames } = player.run;
    const latest = new Map(
      frames.flatMap(({ p, effects }, i) =>
        frames[i].t <= frames[until].t && effects?.some(({ kind }) => kind === "lost") ? [[p, i]] : [],
      ),
    );
    return [...latest].slice(-3).map(([p, i]) => ({
      key: ` lost ${p}`,
      label: `${player.run.name(p)} lost a write at ${player.run.clock(frames[i].t)}`,
      tone: "bad",
      title: "Go to the crash",
      act: () => {
        player.goTo(i);
        player.select({ process: p });
      },
    }));
  }

  /** Returns one button in place of those of several properties that hold. @param {Choice[]} holding @returns {Choice} */
  summary(holding) {
    return {
      key: " holding",
      label: `✓ ${holding.length} properties hold`,
      tone: "holds",
      title: `Show them: ${holding.map(({ key }) => key).join(", ")}`,
      act: () => {
        this.listed = true;
        this.player.refresh();
      },
    };
  }
}

/** @implements {Part} */
export class Transport {
  timeline = html("input", { type: "range", min: 0, step: "any", "aria-label": "Time" });
  marks = html("div", { class: "fc-marks", "aria-hidden": "true" });
  clock = html("span", { class: "fc-clock" });
  speed = html(
    "select",
    { "aria-label": "Speed", title: "Speed" },
    ...[0.25, 0.5, 1, 2, 4, 8, 16].map((speed) => html("option", { value: speed, selected: speed === 1 }, `${speed}×`)),
  );
  branches = html("select", { class: "fc-branches", "aria-label": "Branch", title: "Return to another branch" });

  /** @param {Player} player @param {Session} session @param {() => void} toggleFullScreen */
  constructor(player, session, toggleFullScreen) {
    this.player = player;
    this.session = session;
    /** @type {(name: Parameters<typeof icon>[0], label: string, key: string, act: () => void) => HTMLButtonElement} */
    const tool = (name, label, key, act) =>
      button(icon(name), act, { "aria-label": label, title: `${label} (${key})` });
    this.play = button("", () => this.toggle(), { class: "fc-play" });
    this.undo = button("Undo", () => session.undo(), { title: "Take back the latest move of this branch (U)" });
    this.element = html(
      "div",
      { class: "fc-transport", role: "group", "aria-label": "Playback" },
      this.play,
      tool("start", "Go to the start", "Home", () => player.goTo(0)),
      tool("back", "Previous event", "←", () => player.step(-1)),
      tool("forward", "Next event", "→", () => this.forward()),
      this.speed,
      this.clock,
      html("div", { class: "fc-timeline" }, this.marks, this.timeline),
      this.branches,
      this.undo,
      ...(document.fullscreenEnabled ? [tool("expand", "Full screen", "F", toggleFullScreen)] : []),
    );
    this.timeline.addEventListener("input", () => {
      const x = this.timeline.valueAsNumber;
      player.play(false);
      player.seek(x);
    });
    this.speed.addEventListener("change", () => {
      player.speed = Number(this.speed.value);
    });
    this.branches.addEventListener("change", () => session.switchTo(session.branches[this.branches.selectedIndex]));
  }

  /** Reports whether the program can record more of the run. */
  get continues() {
    return Boolean(this.player.run.recording.more && this.session.host);
  }

  toggle() {
    const { player } = this;
    if (!player.playing && player.atEnd) {
      if (this.continues) this.session.extend();
      else player.seek(0);
    }
    player.play(!player.playing);
  }

  /** @param {boolean} [ofInspected] */
  async forward(ofInspected) {
    if (this.continues && this.player.frame === this.player.run.frames.length - 1) await this.session.extend();
    this.player.step(1, ofInspected);
  }

  update() {
    const { player, session } = this,
      { run } = player,
      clock = run.clock(player.time);
    set(this.timeline, { max: run.length, "aria-valuetext": player.playing ? "playing" : clock });
    this.timeline.valueAsNumber = player.x;
    setText(this.clock, clock);
    const label = player.playing
      ? "Pause"
      : !player.atEnd
        ? "Play"
        : this.continues
          ? "Continue the run"
          : "Play again";
    if (this.play.getAttribute("aria-label") !== label) {
      set(this.play, { "aria-label": label, title: `${label} (Space)` });
      this.play.replaceChildren(icon(player.playing ? "pause" : "play"));
    }
    if (!player.stale) return;
    const { reached = -1, end } = run.recording;
    // The clock has room for its longest text, so that the timeline stays in place.
    const longest = run.clock(end).replace(/ \d(?=[ .])/g, " 00");
    this.clock.style.minWidth = `${Math.max(textWidth(longest, 1, true), 4.6).toFixed(1)}em`;
    const marks = [
      ...(reached >= 0 ? [["goal", reached]] : []),
      ...run.moveFrames.map((frame) => ["move", frame]),
      ...run
        .violations()
        .slice(0, 50)
        .map((frame) => ["violation", frame]),
    ];
    list(
      this.marks,
      marks,
      String,
      ([kind]) => html("i", { "data-kind": kind }),
      (mark, [, frame]) => {
        mark.style.left = `${(100 * run.frames[Number(frame)].x) / run.length}%`;
      },
    );
    list(
      this.branches,
      [...session.branches.entries()],
      ([i]) => String(i),
      () => html("option"),
      (option, [i, { moves, name }]) => {
        setText(
          option,
          i === 0
            ? "Original run"
            : `Branch ${i}: ${shorten(name, 60)}${moves.length > 1 ? ` (${moves.length} moves)` : ""}`,
        );
      },
    );
    if (!session.busy) this.branches.selectedIndex = session.branches.indexOf(session.branch);
    this.branches.hidden = this.undo.hidden = !session.controls;
    this.undo.disabled = session.branch.moves.length === 0;
  }
}

/** @type {(run: Run, frame: number) => string} Returns what a process outputs when it gets a request, which its bubble may cut short. */
const answerIn = (run, frame) => {
  const { flight = 0, effects = [] } = run.frames[frame],
    output = effects.find(({ kind }) => kind === "output");
  return run.flights[flight - 1]?.from < 0 && output
    ? ` It outputs: ${shorten(plain(run.texts[output.text]), 120)}`
    : "";
};

/** The current event in words, or what has gone wrong, and the legend. @implements {Part} */
export class Narration {
  sentence = html("span", { class: "fc-sentence" });
  activate = html("span", { class: "fc-buttons" });
  legend = html("div", { class: "fc-legend" });
  element = html("div", { class: "fc-narration" }, this.sentence, this.activate);
  /** @type {Run | undefined} the run that the legend is about */ explained;

  /** @param {Player} player @param {Session} session @param {() => void} play */
  constructor(player, session, play) {
    this.player = player;
    this.session = session;
    this.play = play;
  }

  /** Says why the run stands still, and returns the label of the button that lets it go on. @returns {[string, string?]} */
  nextStep() {
    const { run, frame, playing, atEnd, waits } = this.player,
      { host, controls } = this.session,
      { more, notes = [], failure, goal } = run.recording;
    if (playing) return [""];
    if (atEnd && !host) return [failure && !failure.stated ? notes.join(" ") : ""]; // the header shows a failure in place of the notes
    if (atEnd) return more ? ["Paused.", "Continue the run"] : ["Nothing more happens by itself."];
    if (!waits) return [""];
    if (run.frames[frame].move) return ["Paused.", "Play to see what happens"];
    if (controls?.hold) return ["Paused. Messages wait until you deliver them.", "Play"];
    return [controls && goal ? "Paused, so that you can make a move." : "Paused.", "Play"];
  }

  update() {
    const { run, frame, stale, playing } = this.player,
      { host } = this.session,
      error = this.session.error || this.player.notice;
    if (!stale) return;
    const [reason, label] = this.nextStep();
    set(this.sentence, {
      "aria-live": playing && !error ? "off" : "polite",
      "data-error": Boolean(error),
      "data-whole": Boolean(reason),
    });
    setText(
      this.sentence,
      error
        ? error[0].toUpperCase() + error.slice(1)
        : `${run.texts[run.frames[frame].text]}.${answerIn(run, frame)} ${reason}`.trimEnd(),
    );
    /** @type {Choice[]} */
    const choices = [];
    if (error && host && !host.live())
      choices.push({
        label: "Run the cell again",
        tone: "accent",
        act: () => this.session.enqueue((h) => h.activate()),
      });
    else if (!error && label) choices.push({ label, tone: "play", once: true, act: this.play });
    buttons(this.activate, choices);
    if (run === this.explained) return;
    this.explained = run;
    const used = new Set(run.flights.filter(travels).map((f) => f.kind)),
      terms = new Terms(run);
    this.legend.replaceChildren(
      ...(run.processes.some((_, id) => terms.has(id)) ? [html("b", {}, "Screen: term")] : []),
      ...run.recording.kinds
        .filter((_, i) => used.has(i))
        .slice(0, 14)
        .map((kind) => html("span", {}, marker(kind), kind.name)),
    );
  }
}
