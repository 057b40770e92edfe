// Plays a scene's run at a beginner's pace, and passes on the reader's moves. It uses the cluster
// viewer's player and session, so a move here is the same move there.

import { button, html, set } from "../../dom.js";
import { Player, reducedMotion } from "../cluster/player.js";
import { Run } from "../cluster/run.js";
import { Session, messageIntent } from "../cluster/session.js";
import { clamp } from "../cluster/units.js";
import { buttons } from "../cluster/widgets.js";
import { Stage } from "./stage.js";
import { Story } from "./story.js";

/** @import { Intent, Recording } from "../cluster/types.js" */
/** @import { Scene } from "./scene.js" */

const unitsPerSecond = 0.6; // a typical message takes one unit
const secondsPerChange = 0.6; // of the stage
const manyChanges = 8;
const secondsPerStep = 0.2; // of a machine
const longestRun = 12; // seconds, apart from the pauses for captions
const longestTurn = 6; // the same after a move in a game of turns
const reading = { least: 0.8, perWord: 0.17 }; // seconds for a caption
const aiming = 0.15; // the speed while the mouse is on a message that can be caught
const hurry = 1.7; // how much faster a run plays after the first one, and in a game of turns

export class Play {
  #stage = new Stage({
    actor: (id, { control }) => {
      const { crash = [] } = this.#scene.data,
        request = this.#offers().find(({ label }) => label === control);
      if (request) return request;
      if (!crash.includes(id)) return this.#scene.actionFor(control);
      const crashed = this.player.run.life(id, this.player.frame) === "down";
      return this.#action(`${crashed ? "Restart" : "Crash"} ${this.player.run.name(id)}`, () => ({
        kind: crashed ? "restart" : "crash",
        process: id,
      }));
    },
    control: (label, option) => this.#scene.actionFor(label, option),
    slider: (label) => this.#scene.sliderFor(label),
    flight: (f) =>
      this.#scene.data.catch
        ? this.#action(`Catch “${this.player.run.texts[f.text]}”`, () => messageIntent(this.player, "drop", f))
        : undefined,
  });
  element = this.#stage.element;
  /** The buttons that belong below the goals. */
  tools = html("div", { class: "fs-tools" });
  /** The buttons that send requests. */
  requests = html("div", { class: "fs-answers fs-moves" });
  details = html("div", { class: "fs-details" });
  /** @type {{dispose(): void} | undefined} */ #viewer;
  #scene;
  #animation = 0;
  #previous = 0;
  #shownFor = 0; // seconds since the caption changed
  #plays = 0;
  #from = 0; // the position of the latest move; the pace suits the run from there on
  #takesTurns = false; // whether the scene has ever waited for a move, or changed its offers
  /** Whether the recorded run is being shown from its start, with neither a move nor a step back since. */
  #isReplay = false;
  #moving = false;
  /** Whether the latest pointer on the stage is a mouse. A finger leaves :hover on whatever it has tapped. */
  #hasMouse = false;
  /** @type {Intent[]} the move that is being made, and those that the reader has made meanwhile */ #pending = [];
  #drawn = "";
  /** @type {{index: number, text: string} | undefined} the last caption of an ended run, which a move must not bring back */
  #staleCaption;

  /** @param {Scene} scene @param {Recording} recording */
  constructor(scene, recording) {
    this.#scene = scene;
    this.#stage.drawBackdrop(scene.data.backdrop ?? "");
    this.element.addEventListener("pointerover", ({ pointerType }) => (this.#hasMouse = pointerType === "mouse"));
    this.player = new Player(new Run(recording), () => this.#schedule());
    this.session = new Session(this.player, undefined);
    this.story = new Story(this.player.run);
    this.player.goTo(this.story.opening);
  }

  get outcome() {
    return this.story.outcome;
  }

  get finished() {
    return this.player.atEnd && !this.#moving;
  }

  get caption() {
    const { index, text } = this.#storyCaption;
    return index === this.#staleCaption?.index && text === this.#staleCaption.text ? "You make your move." : text;
  }

  get #storyCaption() {
    const index = this.story.captionAt(this.player.x);
    return { index, text: this.story.captions[index]?.text ?? this.#scene.data.title ?? "" };
  }

  /** Plays a run from its start, without the reader's moves. @param {Recording} recording */
  start(recording) {
    this.#closeDetails();
    this.player.run = new Run(recording);
    this.session = new Session(this.player, undefined);
    this.story = new Story(this.player.run);
    this.player.goTo(this.story.opening);
    this.#shownFor = Infinity; // the reader knows the situation already
    this.#plays++;
    this.#staleCaption = undefined;
    this.#isReplay = true;
    this.#pending.length = Math.min(this.#pending.length, 1); // the waiting moves were meant for the old run
    this.#from = 0;
    this.player.play(!reducedMotion());
    this.draw();
  }

  finish() {
    this.player.seek(Infinity);
    this.player.play(false);
    this.draw();
  }

  /** @type {(label: string, intent: () => Intent) => import("./touch.js").Action | undefined} */
  #action(label, intent) {
    return this.#scene.isPlayable ? { label, act: () => this.#enqueue(intent()) } : undefined;
  }

  /** Returns the requests that the reader can send at the moment that is shown. */
  #offers() {
    const { requests = [] } = this.#scene.data,
      offered = this.story.requests.at(this.player.frame);
    return requests.flatMap(({ label, on }, request) =>
      offered?.includes(label) === false
        ? []
        : (this.#action(label, () => ({ kind: "request", request, process: on[0] })) ?? []),
    );
  }

  /** Makes a move that an earlier scene of this cell could not make. @param {import("./types.js").Move} move */
  makeAgain({ intent, x }) {
    this.player.seek(x);
    this.#enqueue(intent);
  }

  /**
   * Skips the rest of a replay before a move, because goals start from the recorded run's end. A message,
   * or a request that the end does not offer, cannot wait until then.
   * @param {Intent} intent
   * @returns {boolean} false if the run itself has made this crash or restart
   */
  #leaveReplay({ kind, request, process = 0 }) {
    const { player, story } = this,
      label = this.#scene.data.requests?.[request ?? -1]?.label;
    this.#isReplay = false;
    if (kind === "drop" || (label && story.requests.values.at(-1)?.includes(label) === false)) return true;
    this.finish();
    return kind === "request" || (kind === "restart") === (player.run.life(process, player.frame) === "down");
  }

  /** Makes a move after the earlier ones. @param {Intent} intent */
  async #enqueue(intent) {
    if (this.#isReplay && !this.#leaveReplay(intent)) return;
    const pending = this.#pending,
      isRepeated = pending.some((other) => JSON.stringify(other) === JSON.stringify(intent));
    // Only a request can be made twice; a process cannot crash twice.
    if ((isRepeated && intent.kind !== "request") || pending.push(intent) > 1) return;
    for (; pending.length > 0; pending.shift()) {
      const { request } = pending[0],
        label = request === undefined ? undefined : this.#scene.data.requests?.[request].label;
      if (label && !this.#offers().some((offer) => offer.label === label)) continue; // an earlier move has withdrawn it
      await this.#move(pending[0]);
    }
  }

  /** @param {Intent} intent */
  async #move(intent) {
    const { player, session } = this;
    if (this.finished) this.#staleCaption = this.#storyCaption;
    this.#moving = true;
    this.#takesTurns ||= this.story.waits;
    this.#scene.isChanged = true;
    this.#closeDetails();
    player.play(false);
    await this.#scene.attempt(
      async (program) => {
        // The session would keep only the message of an error, so the scene gets the error itself.
        let failure;
        session.host = {
          ...program,
          ask: (question) =>
            program.ask({ ...question, want: "scene" }).catch((error) => Promise.reject((failure = error))),
        };
        await session.move(intent);
        if (session.error) throw failure ?? new Error(session.error);
      },
      { intent, x: player.x },
    );
    this.#moving = false;
    if (session !== this.session) return; // a control has moved meanwhile
    this.story = new Story(player.run);
    this.#takesTurns ||= this.story.requests.values.length > 0;
    this.#from = player.x;
    this.#shownFor = reading.least;
    player.play(!reducedMotion() && !player.atEnd);
  }

  #schedule() {
    this.#animation ||= requestAnimationFrame((now) => {
      const { playing } = this.player;
      if (playing && this.#previous) this.#advance(Math.min(now - this.#previous, 100) / 1000);
      this.#previous = playing ? now : 0;
      this.#animation = 0;
      this.draw();
      if (this.player.playing && this.element.isConnected) this.#schedule();
    });
  }

  /** Moves on, but not past a caption before the one that is shown has been read. @param {number} seconds */
  #advance(seconds) {
    const { player, story } = this,
      { length } = player.run;
    const isTurn = this.#from > 0 && this.#takesTurns;
    if (isTurn || (this.#plays > 1 && !this.#scene.data.catch && this.#from === 0)) seconds *= hurry;
    if (this.#hasMouse && this.element.querySelector(".fs-message[role]:hover")) seconds *= aiming;
    const next = story.captions[story.captionAt(player.x) + 1]?.x ?? length,
      rest = length - this.#from,
      changes = story.changesAfter(this.#from),
      // Messages must stay slow enough to follow. A long run without any is a machine at work.
      isMachine = player.run.flights.every(({ x1 }) => x1 <= this.#from) && (changes > manyChanges || isTurn),
      duration = isMachine ? changes * secondsPerStep : Math.max(rest / unitsPerSecond, changes * secondsPerChange),
      x =
        player.x +
        (seconds * (isMachine ? rest : Math.min(rest, 60))) / clamp(duration, 0.1, isTurn ? longestTurn : longestRun);
    this.#shownFor += seconds;
    if (x < next) return player.seek(x);
    const needed = reading.least + reading.perWord * this.caption.split(" ").length;
    if (this.#shownFor < needed * Math.min(1, 7 / story.captions.length))
      return player.seek(Math.max(player.x, next - 0.001));
    this.#shownFor = 0;
    player.seek(next);
    if (player.atEnd) player.play(false);
  }

  /** Pauses at the caption before this one. */
  #back() {
    const { player, story } = this;
    this.#isReplay = false;
    this.#staleCaption = undefined;
    player.play(false);
    player.seek(story.captions.findLast(({ x }) => x < player.x - 0.3)?.x ?? player.run.frames[story.opening].x);
    this.#from = Math.min(this.#from, player.x);
    this.draw();
  }

  #step() {
    const { player, story } = this;
    player.seek(story.captions[story.captionAt(player.x) + 1]?.x ?? Infinity);
    this.draw();
  }

  draw() {
    const { player, story } = this,
      { isOpen, palette } = this.#scene;
    if (story.run !== player.run) return; // a move has replaced the run, and its story is about to follow
    if (player.stale) this.#stage.drawFrame(story, palette, player.frame);
    const x = !isOpen ? -Infinity : this.finished ? Infinity : player.x;
    this.#stage.drawMessages(story, palette, player.frame, x, this.#scene.data.messages ?? "");
    this.#stage.drawTimers(story, player.frame, this.finished ? Infinity : player.time);
    const state = JSON.stringify([
      this.caption,
      this.finished,
      player.playing,
      isOpen,
      this.#moving,
      Boolean(this.#viewer),
    ]);
    if (player.stale || state !== this.#drawn) {
      this.#drawn = state;
      const { isJudged } = this.#scene;
      this.#scene.refresh();
      if (this.#scene.isJudged !== isJudged) this.#stage.drawFrame(story, palette, player.frame); // with its moves
      this.#drawButtons();
    }
    player.stale = false;
  }

  #drawButtons() {
    const { player } = this,
      { data, isOpen, isPlayable } = this.#scene,
      { recording } = data;
    const back = { label: "‹ Back", act: () => this.#back() };
    const again = { key: "main", label: "↻ Play again", act: () => recording && this.start(recording) };
    const running = reducedMotion()
      ? { key: "main", label: "Next", act: () => this.#step() }
      : { key: "main", label: player.playing ? "Pause" : "Continue", act: () => player.play(!player.playing) };
    const details = isPlayable
      ? [{ label: "Details", pressed: Boolean(this.#viewer), act: () => this.#toggleDetails() }]
      : [];
    set(this.element, { "aria-busy": this.#moving && "true" });
    buttons(
      this.tools,
      !isOpen
        ? []
        : this.finished
          ? [back, again, ...details]
          : [back, running, { label: "Skip to the end", act: () => this.finish() }, ...details],
    );
    buttons(
      this.requests,
      // A button keeps its place, and so the focus, when another request takes it.
      this.#offers().map((offer, place) => ({ ...offer, key: String(place), tone: "accent" })),
    );
    // The goals below do not move up and down between two turns.
    set(this.requests, { "data-reserved": this.#takesTurns && !this.finished });
  }

  /** Opens the cluster viewer at the same moment of the same run. */
  #toggleDetails() {
    if (this.#viewer) return this.#closeDetails();
    const { player, session } = this;
    player.play(false);
    return this.#scene.attempt(async (program) => {
      const { showRun } = await import("../cluster/viewer.js");
      const viewer = await showRun(this.details, program, session.branch.moves, player.time);
      this.#viewer?.dispose();
      this.#viewer = viewer;
      this.details.append(button("Close the details", () => this.#closeDetails()));
      player.refresh();
    });
  }

  #closeDetails() {
    this.#viewer?.dispose();
    this.#viewer = undefined;
    this.details.replaceChildren();
    this.player.refresh();
  }

  dispose() {
    this.#viewer?.dispose();
    this.player.playing = false;
    cancelAnimationFrame(this.#animation);
  }
}
