// A scene or a chart with its bet, its controls and its goals, in one frame. The data may
// come from a notebook that nobody trusts, so its values are only ever shown as text.

import { button, html, set, setText } from "../../dom.js";
import { isAborted, messageOf, NotRun } from "../../errors.js";
import { controlType } from "../../outputs.js";
import { reducedMotion } from "../cluster/player.js";
import { buttons, list } from "../cluster/widgets.js";
import { ControlView, freshSeed } from "../controls/control.js";
import { orderFor, thisReader } from "./answers.js";
import { Scorecard } from "../scorecard/scorecard.js";
import { Explorer, explorerControl } from "../explorer/explorer.js";
import { Bet } from "./bet.js";
import { Palette } from "./cast.js";
import { GuessChart } from "./chart.js";
import { keepBet } from "./earlier.js";
import { Play } from "./play.js";
import { timeAfter, withdrawn } from "./record.js";
import { Stage } from "./stage.js";

/** @import { Program } from "../cluster/types.js" */
/** @import { LiveCell } from "../controls/live.js" */
/** @import { ScorecardData } from "../scorecard/types.js" */
/** @import { BetData, Move, Outcome, Progress, SceneData, Script } from "./types.js" */

const hintLasts = 1800; // milliseconds

let scenes = 0;

/** Dispatches "faultline-progress" from its element when the bet or a goal changes. */
export class Scene {
  #caption = html("p", { class: "fs-caption", role: "status" });
  #question = html("p", { class: "fs-question" });
  #answers = html("div", { class: "fs-answers" });
  #verdict = html("b", { class: "fs-verdict" });
  #why = html("span");
  #badge = html("span", { class: "fs-badge" });
  #explanation = html("p", { class: "fs-why", role: "status" }, this.#badge, this.#verdict, " ", this.#why);
  #recap = html("p");
  #again = html("div", { class: "fs-tools" });
  /** @type {string[]} the goals that were reached before the bet was taken back */ #earlierGoals = [];
  /** Whether the reader has changed the run, so that the bet is no longer about what is shown. */
  isChanged = false;
  #controls = html("div", { class: "fs-controls" });
  #goals = html("ul", { class: "fs-goals", "aria-label": "Goals" });
  /** @type {string | undefined} the goal that the reader has picked, instead of the first open one */ #picked;
  #nextGoal = html("div", { class: "fs-answers fs-next" });
  #message = html("div", { class: "faultline-message", role: "status" });
  /** @type {Progress | undefined} undefined until the reader bets or skips */ #progress;
  /** Whether the bet's verdict may be shown, which is after the run has first ended. */ #judged = false;
  /** Whether the reader has seen all that the scene shows by itself: the run's end, also after a guess on a chart. */
  #isPlayed = false;
  /** @type {Play | undefined} */ play;
  /** @type {GuessChart | undefined} */ #chart;
  /** @type {Stage | undefined} the illustration of a chart that has no run */ #still;
  /** Whether the chart is shown, and not the run or the illustration. They take turns. */ #isCharting = false;
  #turn = html("div", { class: "fs-answers fs-turn" });
  #picture = html("div", { class: "fs-picture" });
  /** @type {WeakMap<Element, ControlView>} */ #views = new WeakMap();
  /** @type {Explorer | undefined} */ #explorer;
  #hint = html("span", { class: "fs-hint", role: "status" });
  #hintTimer = 0;
  /** Whether this scene has started its cell, which is about to replace it. */ #isStarting = false;
  /** Whether the next attempt is a move that has run the cell already, and so must not run it again. */ #isRetry = false;
  #view = String(++scenes);
  #cell;

  /** @param {SceneData} data @param {LiveCell | undefined} cell */
  constructor(data, cell) {
    this.data = data;
    this.#cell = cell;
    this.palette = new Palette(data.colors);
    if (data.explorer) this.#explorer = new Explorer(this);
    this.isChanged = Boolean(cell?.isMoved); // a host makes the scene again if a control has added another
    const kept = this.#keptProgress();
    if (Array.isArray(kept?.goals) && kept.isWithdrawn) this.#earlierGoals = kept.goals;
    else if (Array.isArray(kept?.goals)) [this.#progress, this.#judged] = [kept, true];
    if (!this.#hasBet) [this.#progress, this.#judged] = [this.#progress ?? { right: "", won: false, goals: [] }, true];
    if (data.recording) this.play = new Play(this, data.recording);
    else if (data.chart?.cast)
      this.#still = new Stage({
        actor: (_, { control }) => this.actionFor(control),
        control: (label, option) => this.actionFor(label, option),
        slider: (label) => this.sliderFor(label),
        flight: () => undefined,
      });
    if (data.chart) this.#chart = new GuessChart(data.chart, Boolean(data.recording), () => this.refresh());
    this.#isCharting = this.#betsOnChart && !(this.#stage && this.#progress?.onStage);
    this.#isPlayed = this.#progress?.onStage !== undefined;
    const figure = this.#isCharting ? this.#chart : this.#stage;
    if (!figure) throw new Error("it has neither a run nor a chart");
    const { requests = "", tools = "", details = "" } = this.play ?? {};
    const panel = html(
      "div",
      { class: "fs-panel" },
      this.#question,
      (this.#betsOnChart && this.#chart?.slider) || "",
      this.#answers,
      requests,
      this.#explanation,
      this.#goals,
      this.#nextGoal,
      this.#controls,
      this.#message,
      html(
        "div",
        { class: "fs-footer" },
        html("details", {}, html("summary", {}, "The question"), this.#recap, this.#again),
        tools,
        this.#turn,
      ),
    );
    this.#picture.append(figure.element, this.#caption, this.#hint);
    this.#picture.addEventListener("click", (event) => this.#answerEarlyTouch(event));
    this.element = html(
      "div",
      { class: "faultline-scene", role: "group", "aria-label": data.title || data.question, tabindex: -1 },
      this.#picture,
      panel,
      this.#explorer?.element ?? "",
      details,
    );
    Object.assign(this.element, { scene: this }); // for tests
    this.#showControls();
    if (this.isOpen) this.play?.finish();
    this.#showChart();
    this.play?.draw();
    this.refresh();
    this.#isRetry = Boolean(cell?.move);
    if (cell?.move && this.isPlayable) this.play?.makeAgain(cell.move);
    if (cell) cell.move = undefined;
  }

  /** Returns what is stored for the question. A bet on an answer that is no longer offered is set aside. */
  #keptProgress() {
    const { question, answers } = this.data,
      cell = this.#cell,
      kept = /** @type {Progress | undefined} */ (cell?.progress.get(question));
    if (!cell || cell.isMoved || kept?.guess === undefined || !answers || answers.includes(kept.guess)) return kept;
    if (!keepBet(cell.progress, `${question} (2)`, kept)) return { ...kept, guess: undefined }; // a skip has left it there
    cell.progress.set(question, withdrawn(kept));
    return undefined;
  }

  /** Whether the reader has bet or skipped, and so may see the run. */
  get isOpen() {
    return Boolean(this.#progress);
  }

  /** Whether the bet has been judged. */
  get isJudged() {
    return this.#judged;
  }

  /** Whether the reader may make moves and move controls. Nothing may change a run before its bet is judged. */
  get isPlayable() {
    return this.#judged && Boolean(this.#cell?.hasProgram);
  }

  get #stage() {
    return this.play ?? this.#still;
  }

  /** The outcome that has the goals. @returns {Outcome} */
  get #outcome() {
    return /** @type {Outcome} */ (this.play?.outcome ?? this.data.chart?.outcome);
  }

  /** A scene without a bet can be played immediately. */
  get #hasBet() {
    return Boolean(this.data.answers ?? this.data.chart);
  }

  /** Whether the bet is a guess on the chart. A scene with answers of its own shows its chart only after the run. */
  get #betsOnChart() {
    return Boolean(this.data.chart && !this.data.answers);
  }

  /** The answer that wins the bet. */
  get #answer() {
    return ((this.#betsOnChart && this.data.chart?.outcome) || this.#outcome).answer;
  }

  /** How the recorded run ends, which tells it from another run with the same answer. */
  get #ending() {
    const outcome = /** @type {Script | undefined} */ (this.data.recording?.scene)?.outcome;
    return outcome && !this.#betsOnChart ? `${outcome.text} ${outcome.why ?? ""}` : undefined;
  }

  /**
   * Scrolls until the stage and its caption are in view, if the reader is at this scene.
   * A change of a control must not call this, because the control would move away under the reader's hand.
   */
  #bringIntoView() {
    if (!this.element.matches(":hover, :focus-within")) return;
    const block = this.#picture.offsetHeight < innerHeight ? "nearest" : "end";
    this.#picture.scrollIntoView({ block, behavior: reducedMotion() ? "instant" : "smooth" });
  }

  /** Says why the stage does not react before the verdict. @param {MouseEvent} event */
  #answerEarlyTouch({ clientY }) {
    if (this.#judged || this.#isCharting) return;
    const { top, height } = this.#picture.getBoundingClientRect();
    this.#hint.style.top = `${Math.max((100 * (clientY - top)) / height, 12)}%`;
    setText(this.#hint, this.isOpen ? "Watch first" : "Bet first");
    if (!this.isOpen) this.#answers.scrollIntoView({ block: "nearest" }); // they may be below the window
    clearTimeout(this.#hintTimer);
    this.#hintTimer = window.setTimeout(() => setText(this.#hint, ""), hintLasts);
  }

  /** Turns from the chart to the stage, or back. */
  #turnOver() {
    const figure = this.#isCharting ? this.#stage : this.#chart;
    if (!figure) return;
    this.#isCharting = !this.#isCharting;
    this.#picture.children[0].replaceWith(figure.element);
    if (this.#progress) this.#progress = { ...this.#progress, onStage: !this.#isCharting };
    this.#save();
    this.#clearBadge();
    if (this.#isCharting) this.play?.finish();
    else if (this.data.recording && !this.isChanged && this.#betsOnChart) this.play?.start(this.data.recording);
    this.refresh();
    this.#bringIntoView();
  }

  /** Follows a change of the cell's controls by playing the new run. @param {SceneData} data */
  show(data) {
    this.data = data;
    this.palette = new Palette(data.colors);
    this.isChanged = true;
    this.#judged = true; // the run that a bet was about is gone
    if (!this.#hasBet) this.#save();
    this.#clearBadge();
    this.#message.replaceChildren();
    this.#showControls();
    if (!this.isOpen)
      this.#bet({}); // another view has moved a control
    else if (data.recording) this.play?.start(data.recording);
    this.#showChart();
    this.refresh();
  }

  /** @param {Partial<Progress>} bet has no guess if the reader skips it */
  #bet(bet) {
    const right = this.#answer,
      won = bet.guess === right,
      placedAt = timeAfter(this.#cell?.progress.get(this.data.question));
    this.#progress = { right, exact: this.#ending, won, goals: this.#earlierGoals, placedAt, ...bet };
    this.#judged ||= this.#isCharting; // a guess on a chart is judged immediately
    this.#save();
    if (this.element.matches(":focus-within")) this.element.focus({ preventScroll: true }); // the button is about to be disabled
    if (this.data.recording) this.play?.start(this.data.recording);
    this.#showChart();
    this.refresh();
    if (!this.#isCharting && !this.isChanged) this.#bringIntoView();
  }

  /** Takes the bet back, and replaces the scene with one that has not been played. */
  #betAgain() {
    const place = this.element.parentElement;
    if (!place) return;
    this.#cell?.progress.set(this.data.question, withdrawn(this.#cell.progress.get(this.data.question)));
    this.element.remove();
    showScene(place, this.data, this.#cell).element.focus({ preventScroll: true });
  }

  #save() {
    this.#cell?.progress.set(this.data.question, this.#progress);
  }

  #showChart() {
    const { chart } = this.data,
      { position, guess = "", right } = this.#progress ?? {};
    if (chart?.cast) this.#still?.drawStill(chart.cast, chart.layouts, this.palette);
    if (chart && this.isOpen)
      this.#chart?.reveal(
        chart,
        position !== undefined && right === chart.truth.text ? { at: position, text: guess } : undefined,
      );
  }

  /** A control that belongs to something on the stage is not repeated below it. */
  #showControls() {
    const { story } = this.play ?? {},
      { chart } = this.data,
      cast = story?.cast.flatMap(({ values }) => values) ?? chart?.cast ?? [],
      chains = story?.chains.values.flat() ?? [];
    const things = [...cast, ...chains, ...chains.flatMap(({ blocks }) => blocks)];
    const controls = (this.data.controls ?? []).filter(({ label }) => !things.some(({ control }) => control === label));
    list(
      this.#controls,
      controls,
      ({ label }) => label,
      () => html("div"),
      (node, control) => {
        if (!this.#views.has(node)) this.#views.set(node, new ControlView(node, () => this.#cell));
        this.#views.get(node)?.show({ [controlType]: control });
      },
    );
  }

  /**
   * Returns what a click on a thing with this control does.
   * @param {string | undefined} label
   * @param {string} [option] by default, the control's next one
   */
  actionFor(label, option) {
    if (label === explorerControl) return this.#explorer?.actionFor(option);
    const slider = this.sliderFor(label);
    if (!slider) return undefined;
    const { options, chosen, choose } = slider;
    if (this.data.controls?.some((c) => c.label === label && c.die))
      return { label: `Roll ${label}`, act: () => choose(freshSeed()) };
    const next = () => options[(chosen() + 1) % options.length];
    return {
      label: option ? `${label}: ${option}` : `${label}: ${options[chosen()]}. Change it to “${next()}”`,
      act: () => choose(option ?? next()),
    };
  }

  /**
   * Returns the control with this label, if the reader may move it.
   * @type {(label: string | undefined) => import("./touch.js").Slider | undefined}
   */
  sliderFor(label) {
    const control = this.data.controls?.find((c) => c.label === label),
      cell = this.#cell;
    if (!control || !cell || !this.isPlayable) return undefined;
    const { options } = control;
    return {
      label: control.label,
      options,
      chosen: () => Math.max(options.indexOf(cell.chosen.get(control.label) ?? options[control.chosen]), 0),
      choose: (option) => this.attempt(() => cell.choose(control.label, option)),
    };
  }

  /**
   * Does something that needs the cell's program, and says what has gone wrong. If the cell has not run yet, it runs it.
   * @param {(program: Program) => Promise<unknown>} work
   * @param {Move} [move] is made again after the cell has been run
   */
  async attempt(work, move) {
    const cell = this.#cell,
      isRetry = this.#isRetry;
    if (!cell || this.#isStarting) return;
    this.#isRetry = false;
    try {
      await work(cell.programOf(this.data.key ?? "", this.#view));
      this.#message.replaceChildren();
    } catch (error) {
      if (error instanceof NotRun && !isRetry) this.#runCell(cell, move);
      else this.#report(error);
    }
  }

  /** @param {LiveCell} cell @param {Move} [move] */
  async #runCell(cell, move) {
    if (this.#isStarting) return;
    this.#isStarting = true;
    this.#say("Starting…");
    await cell.activate(move).catch((error) => this.#report(error));
    this.#isStarting = false;
  }

  /** @param {unknown} error */
  #report(error) {
    if (!isAborted(error)) this.#say(html("pre", {}, messageOf(error)));
  }

  /** @param {Node | string} message */
  #say(message) {
    this.#message.replaceChildren(message);
    this.#message.scrollIntoView({ block: "nearest" });
  }

  /** Shows the caption, the bet and the goals as they are now. */
  refresh() {
    if (!this.element) return; // it is still being made
    const progress = this.#progress,
      play = this.#isCharting ? undefined : this.play,
      outcome = play?.outcome ?? this.data.chart?.outcome ?? this.#outcome,
      ended = this.isOpen && (play?.finished ?? true);
    const reached = ended
      ? (outcome.goals ?? []).filter(({ text, reached }) => reached && !progress?.goals.includes(text))
      : [];
    if (progress && reached.length > 0) {
      this.#progress = { ...progress, goals: [...progress.goals, ...reached.map(({ text }) => text)] };
      this.#badge.replaceChildren(html("span", {}, "★ Goal reached"));
      this.#picked = reached[0].text; // the badge stands above the goal that it is about
      this.#save();
    }
    if (!ended) this.#clearBadge();
    this.#judged ||= ended;
    if (this.#judged) setText(this.#hint, "");
    this.#isPlayed ||= ended && !(this.#isCharting && this.play);
    set(this.element, { "data-cheering": this.#badge.hasChildNodes() });
    // The caption judges the system, whatever the reader has aimed for. The badge judges the reader.
    const mark = outcome.good ? "✓ " : "⚠\uFE0E ";
    const sign = play && ended && !play.story.waits ? mark : "",
      caption = ended
        ? outcome.text
        : this.#isCharting
          ? "Drag the ring to your guess."
          : progress
            ? play?.caption
            : this.data.title;
    this.#paint(this.#caption, sign + (caption ?? ""), !sign);
    set(this.#caption, {
      "data-good": sign && String(outcome.good),
      "data-asks": ended && Boolean(play?.story.waits),
    });
    this.#paint(this.#question, this.data.question, true);
    this.#paint(this.#why, this.#judged ? (outcome.why ?? "") : "", true);
    set(this.#explanation, { "data-waiting": !ended });
    this.#showAnswers();
    this.#showVerdict();
    this.#showGoals();
    const turn = this.#isCharting
      ? { label: this.#betsOnChart ? "Now try it yourself ›" : "‹ Back to the scene", tone: "accent" }
      : { label: this.#betsOnChart ? "‹ The chart" : "See the chart ›", tone: this.#betsOnChart ? "quiet" : "accent" };
    buttons(
      this.#turn,
      this.#chart && this.#stage && this.#judged ? [{ ...turn, key: "turn", act: () => this.#turnOver() }] : [],
    );
    this.#explorer?.refresh(ended);
    const summary = {
      "data-charting": this.#isCharting && Boolean(this.#stage),
      "data-phase": ended ? "ended" : progress ? "playing" : "bet",
      "data-judged": this.#judged,
      "data-untouched": !this.#hasBet && !this.#cell?.progress.get(this.data.question),
      "data-changed": this.isChanged,
      "data-played": this.#isPlayed,
      "data-won": this.#judged && progress?.guess !== undefined && String(progress.won),
    };
    set(this.element, summary);
    set(this.#controls, { inert: !this.#judged });
    this.element.dispatchEvent(new Event("faultline-progress", { bubbles: true }));
  }

  /** Removes the badge, and turns from the goal that it was about to the first open one. */
  #clearBadge() {
    if (this.#badge.hasChildNodes()) this.#picked = undefined;
    this.#badge.replaceChildren();
  }

  /** @param {string | undefined} goal is undefined for the first open one */
  #pick(goal) {
    this.#clearBadge();
    this.#picked = goal;
    this.refresh();
  }

  /** @type {(element: Element, text: string, coloured: boolean) => void} */
  #paint(element, text, coloured) {
    if (element.textContent !== text) element.replaceChildren(...(coloured ? this.palette.paint(text) : [text]));
  }

  #showAnswers() {
    const chart = this.#betsOnChart ? this.#chart : undefined,
      guess = this.#progress?.guess,
      disabled = this.isOpen;
    const answers = orderFor(thisReader(), this.data.question, this.data.answers ?? []).map((label) => ({
      label,
      tone: !disabled ? undefined : label === guess ? "accent" : "past",
      disabled,
      act: () => this.#bet({ guess: label }),
    }));
    const guesses = chart && [
        {
          label: "That is my guess",
          tone: chart.hasGuess ? "accent" : "past",
          disabled: !chart.hasGuess,
          act: () => this.#bet(chart.guess),
        },
      ],
      skip = { label: "Just show me", tone: "quiet", act: () => this.#bet({}) };
    buttons(this.#answers, this.#judged ? [] : disabled ? answers : [...(guesses ?? answers), skip]);
  }

  #showVerdict() {
    if (!this.#hasBet) {
      setText(this.#recap, `${this.data.title ?? ""} ${this.data.question}`);
      return;
    }
    const { guess, right, won, exact = this.#ending } = this.#progress ?? {},
      bet = this.#betsOnChart
        ? `You guessed ${guess}, and it is ${right}.`
        : won
          ? "You called it!"
          : `You bet “${guess}”, but the answer is “${right}”.`,
      isShown =
        this.#judged &&
        guess !== undefined &&
        !this.isChanged &&
        right === this.#answer &&
        exact === this.#ending &&
        this.#isCharting === this.#betsOnChart;
    setText(this.#verdict, isShown ? bet : "");
    set(this.#verdict, { "data-won": won });
    // After a control has moved, the question may no longer describe the run.
    const isOriginal = this.#judged && !this.#cell?.isMoved;
    buttons(this.#again, isOriginal ? [{ label: "Bet again", act: () => this.#betAgain() }] : []);
    const mine = guess === undefined ? "" : ` Your bet: ${guess}.`;
    const setting = isOriginal ? (this.data.title ?? "") : "Before your changes:";
    setText(this.#recap, this.#judged ? `${setting} ${this.data.question} Answer: ${right}.${mine}` : "");
  }

  /** One goal is spelled out. The others are only their numbers, which the reader can pick. */
  #showGoals() {
    const goals = (this.#outcome.goals ?? []).map(({ text }) => text),
      isReached = (/** @type {string} */ text) => Boolean(this.#progress?.goals.includes(text)),
      current = goals.find((text) => text === this.#picked) ?? goals.find((text) => !isReached(text));
    const isCheering = this.#badge.hasChildNodes() && !goals.every(isReached);
    set(this.#goals, { "data-complete": current === undefined });
    buttons(this.#nextGoal, isCheering ? [{ label: "Next goal ›", act: () => this.#pick(undefined) }] : []);
    list(
      this.#goals,
      goals,
      String,
      (text) => {
        const tick = button("", () => this.#pick(text));
        tick.className = "fs-tick";
        return html("li", {}, tick, html("span", {}, ...this.palette.paint(text)));
      },
      (item, text) => {
        const reached = isReached(text),
          number = String(goals.indexOf(text) + 1);
        set(item, { "data-reached": reached, "data-current": text === current });
        set(item.children[0], { "aria-label": `Show goal ${number}, ${reached ? "reached" : "not yet reached"}` });
        setText(item.children[0], reached ? "✓" : number);
      },
    );
  }

  dispose() {
    this.play?.dispose();
  }
}

/**
 * Lets only this scene speak to a screen reader, because others may still be playing. Their errors are still announced.
 * @param {Element} scene
 */
const muteOthers = (scene) => {
  for (const region of document.querySelectorAll('.faultline-scene [role="status"]:not(.faultline-message)'))
    set(region, { "aria-live": !scene.contains(region) && "off" });
};

/** @type {WeakMap<Element, Scene | Bet | Scorecard>} */
const shown = new WeakMap();

/**
 * Shows a scene or a bet in place. If the place has it already, a control has moved, and it follows the new run.
 * @type {(place: Element, data: SceneData | BetData | ScorecardData, cell: LiveCell | undefined) => Scene | Bet | Scorecard}
 */
export const showScene = (place, data, cell) => {
  const old = shown.get(place);
  const isSame = old?.data.question === data.question && "bet" in old.data === "bet" in data;
  if (isSame && place.contains(old.element)) {
    old.show(/** @type {SceneData & BetData & ScorecardData} */ (data));
    return old;
  }
  old?.dispose();
  const made =
    "bet" in data ? new Bet(data, cell) : "scorecard" in data ? new Scorecard(data, cell) : new Scene(data, cell);
  for (const type of ["focusin", "click"]) made.element.addEventListener(type, () => muteOthers(made.element), true);
  shown.set(place, made);
  place.replaceChildren(made.element);
  return made;
};
