// The reader's moves: the bar under the stage, and the tabs Network and Save.

import { button, html, set, setText } from "../../dom.js";
import { duration, shorten } from "./units.js";
import { buttons } from "./widgets.js";
import { inFlight } from "./run.js";
import { messageIntent } from "./session.js";

/** @import { Choice } from "./widgets.js" */
/** @import { Player } from "./player.js" */
/** @import { Session } from "./session.js" */
/** @import { Flight, Intent, Link, Part } from "./types.js" */

/** @type {(player: Player, group: number[]) => number[]} */
const othersThan = ({ run }, group) => [...run.processes.keys()].filter((id) => !group.includes(id));

/** The moves that apply to the selection. @implements {Part} */
export class Actions {
  subject = html("span", { class: "fc-subject" });
  choices = html("span", { class: "fc-buttons" });
  element = html("div", { class: "fc-actions", role: "group" }, this.subject, this.choices);

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
    set(this.element, { "data-read-only": !session.controls });
  }

  update() {
    const { run, selection, flight, stale } = this.player,
      { controls } = this.session;
    if (!stale) return;
    /** @type {[string, Choice[]]} */
    let [subject, choices] = [
      controls
        ? "Click a process, a message or a link to act on it."
        : "Step with the buttons, or ← and →. Click a process to follow its state, or a value to see when it was set.",
      [],
    ];
    if (controls && selection && "process" in selection)
      [subject, choices] = [run.name(selection.process), this.forProcess(selection.process)];
    else if (controls && selection && "link" in selection)
      [subject, choices] = [selection.link.map((id) => run.name(id)).join(" – "), this.forLink(selection.link)];
    else if (
      controls &&
      flight &&
      flight.first <= this.player.frame &&
      (!flight.fate || inFlight(flight, this.player.frame))
    ) {
      [subject, choices] = [
        `${run.recording.kinds[flight.kind].name} to ${run.name(flight.to)}`,
        this.forMessage(flight),
      ];
    }
    setText(this.subject, subject);
    set(this.element, { "aria-label": choices.length > 0 ? `Moves for ${subject}` : "Moves" });
    set(this.subject, { "data-hint": choices.length === 0 });
    buttons(this.choices, choices);
  }

  /** @type {(label: string, intent: Intent, more?: Partial<Choice>) => Choice} */
  choice(label, intent, more) {
    return { label, act: () => this.session.move(intent), once: intent.kind !== "request", ...more };
  }

  /** @param {number} process */
  forProcess(process) {
    const { player } = this,
      { run, frame } = player,
      life = run.life(process, frame),
      { noRestart, requests = [] } = this.session.controls ?? {};
    const link = { a: [process], b: othersThan(player, [process]) },
      isolated = link.b.every((id) => run.isCut(frame, process, id));
    const isolate =
      link.b.length === 0
        ? []
        : [
            isolated
              ? this.choice("Reconnect", { kind: "heal", ...link }, { key: "links" })
              : this.choice("Isolate", { kind: "cut", ...link }, { key: "links", title: "Cut all its links" }),
          ];
    if (life === "down")
      return [
        this.choice("Restart", { kind: "restart", process }, { key: "life", tone: "good", title: noRestart }),
        ...isolate,
      ];
    const timers = run
      .pending(frame)
      .filter((t) => t.p === process && life === "up")
      .slice(0, 3)
      .map((t) => run.texts[t.name])
      .sort();
    return [
      this.choice("Crash", { kind: "crash", process }, { key: "life", tone: "bad" }),
      this.choice(
        life === "paused" ? "Resume" : "Pause",
        { kind: life === "paused" ? "resume" : "pause", process },
        { key: "pause" },
      ),
      ...isolate,
      ...requests.flatMap(({ label, on }, request) =>
        on.includes(process)
          ? [this.choice(label, { kind: "request", process, request }, { key: `request ${request}`, tone: "accent" })]
          : [],
      ),
      ...timers.map((timer) =>
        this.choice(
          `Fire ${shorten(timer, 16)}`,
          { kind: "fire", process, timer },
          { key: `timer ${timer}`, title: `Let the timer “${timer}” fire now` },
        ),
      ),
    ];
  }

  /** @param {Link} link */
  forLink([a, b]) {
    const { run, frame } = this.player,
      cut = run.isCut(frame, a, b) || run.isCut(frame, b, a);
    return [
      this.choice(
        cut ? "Heal" : "Cut",
        { kind: cut ? "heal" : "cut", a: [a], b: [b] },
        { key: "link", tone: cut ? "good" : "bad" },
      ),
    ];
  }

  /** @param {Flight} flight */
  forMessage(flight) {
    const { player, session } = this;
    /** @type {(label: string, kind: string, more?: Partial<Choice>) => Choice} */
    const choice = (label, kind, more) => ({
      label,
      act: () => session.move(messageIntent(player, kind, flight)),
      once: true,
      ...more,
    });
    if (!inFlight(flight, player.frame) || (flight.due >= 0 && flight.due < player.time))
      return [choice("Duplicate", "duplicate", { title: "Send the receiver another copy" })];
    return [
      choice("Deliver now", "deliver", { tone: "accent" }),
      choice("Drop", "drop", { tone: "bad" }),
      choice("Duplicate", "duplicate"),
      ...(flight.due < 0 ? [] : [choice("Hold", "hold", { title: "Keep it in flight until you deliver it" })]),
    ];
  }
}

/** The tab Network: loss, delay and partitions. @implements {Part} */
export class Network {
  loss = html("input", { type: "range", min: 0, max: 100, step: 5 });
  delay = html("input", { type: "range", min: -2, max: 5, step: 0.5 }); // a power of two
  hold = html("input", { type: "checkbox" });
  lossText = html("span");
  delayText = html("span");
  members = html("div", { class: "fc-buttons", role: "group", "aria-label": "Processes of the group" });
  choices = html("div", { class: "fc-buttons" });
  element = html(
    "div",
    { class: "fc-form" },
    html("label", { class: "fc-slider" }, "Loss", this.loss, this.lossText),
    html("label", { class: "fc-slider" }, "Delay", this.delay, this.delayText),
    html("label", {}, this.hold, " Hold new messages until I deliver them"),
    html("div", { class: "fc-label" }, "Choose a group of processes"),
    this.members,
    this.choices,
  );
  /** @type {Set<number>} */ group = new Set();
  shown = "";

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
    for (const input of [this.loss, this.delay, this.hold]) {
      input.addEventListener("input", () => this.describe());
      input.addEventListener("change", () => {
        const now = this.current(); // the slider's steps must not round a loss that the reader has not touched
        session
          .move({
            kind: "network",
            loss: input === this.loss ? this.loss.valueAsNumber / 100 : now.loss,
            scale: 2 ** this.delay.valueAsNumber,
            hold: this.hold.checked,
          })
          .then(() => {
            this.shown = "";
          });
      });
    }
  }

  current() {
    const { loss = 0, hold = false } = this.session.controls ?? {};
    return { loss, scale: 1, hold, ...this.session.movesSoFar.findLast((m) => m.kind === "network") };
  }

  /** @param {number} [loss] */
  describe(loss = this.loss.valueAsNumber / 100) {
    setText(this.lossText, `${Number((100 * loss).toFixed(1))}%`);
    setText(this.delayText, duration((this.session.controls?.delay ?? 0) * 2 ** this.delay.valueAsNumber));
  }

  update() {
    const { player, session, group } = this,
      { run, frame } = player;
    if (!player.stale) return;
    const { loss, scale, hold } = this.current();
    if (this.shown !== String([loss, scale, hold]) && (!session.busy || !this.lossText.textContent)) {
      // otherwise it would interrupt a drag
      this.shown = String([loss, scale, hold]);
      [this.loss.valueAsNumber, this.delay.valueAsNumber, this.hold.checked] = [100 * loss, Math.log2(scale), hold];
      this.describe(loss);
    }
    buttons(
      this.members,
      run.processes.map(({ name }, id) => ({
        key: String(id),
        label: name,
        pressed: group.has(id),
        act: () => {
          if (!group.delete(id)) group.add(id);
          player.refresh();
        },
      })),
    );
    const a = [...group].filter((id) => id < run.processes.length).sort((x, y) => x - y),
      b = othersThan(player, a),
      cut = a.length === 2 && run.isCut(frame, a[0], a[1]);
    buttons(this.choices, [
      {
        label: "Cut off from the rest",
        tone: "bad",
        disabled: a.length === 0 || b.length === 0,
        once: true,
        act: () => session.move({ kind: "cut", a, b }),
      },
      {
        key: "link",
        label: cut ? "Heal their link" : "Cut their link",
        disabled: a.length !== 2,
        title: "For a group of two",
        once: true,
        act: () => session.move({ kind: cut ? "heal" : "cut", a: [a[0]], b: [a[1]] }),
      },
      {
        label: "Heal all",
        tone: "good",
        disabled: !run.cuts.at(frame)?.length,
        once: true,
        act: () => session.move({ kind: "heal" }),
      },
    ]);
  }
}

/** The tab Save: the run so far as a schedule, or as a test. @implements {Part} */
export class Save {
  about = html("p", { class: "fc-hint" });
  code = html("textarea", {
    readonly: true,
    hidden: true,
    rows: 9,
    wrap: "off",
    spellcheck: "false",
    "aria-label": "Go test",
  });

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    const download = () =>
      session.save(({ file = "" }) => {
        const href = URL.createObjectURL(new Blob([file], { type: "application/json" }));
        html("a", { href, download: "run.json" }).click();
        setTimeout(() => URL.revokeObjectURL(href), 60_000);
      });
    const showTest = () =>
      session.save(({ test = "" }) => {
        [this.code.value, this.code.hidden] = [test, false];
        this.code.select();
      });
    this.element = html(
      "div",
      { class: "fc-form" },
      this.about,
      html(
        "div",
        { class: "fc-buttons" },
        button("Download the schedule", download, { "data-tone": "accent" }),
        button("Show it as a Go test", showTest),
      ),
      this.code,
    );
  }

  update() {
    setText(
      this.about,
      `Save the run up to the current moment, ${this.player.run.clock(this.player.time)}. The command “faultline replay run.json” opens the schedule.`,
    );
  }
}
