// The last scene of the tour: the controls of a design, and what each trick does to it. The data
// may come from a notebook that nobody trusts, so its values are only ever shown as text.

import { button, html, set, setText } from "../../dom.js";
import { isAborted, messageOf, NotRun } from "../../errors.js";
import { controlType } from "../../outputs.js";
import { list } from "../cluster/widgets.js";
import { ControlView } from "../controls/control.js";
import { Palette } from "../scene/cast.js";
import { Replay } from "./replay.js";

/** @import { LiveCell } from "../controls/live.js" */
/** @import { Design, Figure, ReplayData, Row, ScorecardData, Tally } from "./types.js" */

/** @type {{key: keyof Tally, title: string, short: string}[]} */
const columns = [
  { key: "stolen", title: "Successful thefts", short: "Thefts" },
  { key: "turnedAway", title: "Customers turned away", short: "Turned away" },
  { key: "wait", title: "Typical wait", short: "Typical wait" },
];

let cards = 0;

/** @type {WeakSet<LiveCell>} the cells whose reader has submitted a design. Running a cell replaces its card. */
const submitted = new WeakSet();

/** @type {(element: HTMLElement, figure: Figure) => void} */
const drawBar = (element, { share }) => {
  element.style.setProperty("--share", String(Math.min(Math.max(Number(share), 0), 1)));
  set(element, { "data-zero": !(share > 0) });
};

/**
 * The figures stay hidden until the reader has submitted a design, and then follow every change.
 * It dispatches "faultline-progress" from its element when it has drawn itself.
 */
export class Scorecard {
  #palette = new Palette();
  #controls = html("div", { class: "fs-controls" });
  #totals = html("div", { class: "fs-totals" });
  #submit = html(
    "div",
    { class: "fs-answers fs-submit" },
    button("Let Alice try", () => this.#submitDesign(), { "data-tone": "accent" }),
  );
  #message = html("div", { class: "faultline-message", role: "status" });
  #plans = html("dl", { class: "fs-plans" });
  #announcement = html("p", { class: "fs-description", role: "status" });
  #results = html("div", { class: "fs-panel fs-results", role: "group", "aria-label": "The scorecard", tabindex: -1 });
  #resembles = html("p", { class: "fs-resembles" });
  #goals = html("ul", { class: "fs-goals", "aria-label": "Goals" });
  #note = html("p", { class: "fs-note" });
  #table = html("table", { "aria-label": "What each trick does to your design" });
  /** A host may put its own tools here, such as a button that copies a link. */
  tools = html("div", { class: "fs-share" });
  /** @type {WeakMap<Element, ControlView>} */ #views = new WeakMap();
  /** @type {Map<string, {element: HTMLElement, place: HTMLElement, watch: HTMLElement}>} by the trick's name */
  #rows = new Map();
  /** @type {{name: string, replay?: Replay} | undefined} */ #watched;
  /** @type {Tally | undefined} the totals of the previous design */ #before;
  #isSubmitted;
  /** Whether the figures are shown. After a submission, they wait for the answer to the chosen design. */
  #isRevealed;
  #view = `scorecard ${++cards}`;
  #cell;

  /** @param {ScorecardData} data @param {LiveCell | undefined} cell */
  constructor(data, cell) {
    this.data = data;
    this.#cell = cell;
    this.#isRevealed = this.#isStored;
    this.#isSubmitted = this.#isStored || Boolean(cell && submitted.has(cell));
    const titles = ["Press a trick to watch it", ...columns.map(({ short }) => short)];
    this.#table.append(
      html("thead", {}, html("tr", {}, ...titles.map((title) => html("th", { scope: "col" }, title)))),
    );
    const figures = html("div", { class: "fs-figures" }, this.#totals, this.#resembles, this.#table, this.#note),
      question = html("p", { class: "fs-prompt" }, data.question),
      design = html(
        "div",
        { class: "fs-panel fs-design" },
        question,
        this.#controls,
        this.#goals,
        this.#submit,
        this.#message,
        this.tools,
      );
    this.#results.append(
      html("p", { class: "fs-waiting" }, "Running this design…"),
      html("p", { class: "fs-stale" }, "These figures belong to the previous design."),
      html("div", { class: "fs-preview" }, html("p", { class: "fs-prompt" }, "What it will face"), this.#plans),
      figures,
    );
    this.element = html(
      "div",
      { class: "faultline-scene fs-scorecard", role: "group", "aria-label": data.question, tabindex: -1 },
      html("div", { class: "fs-sides" }, design, this.#results),
      this.#announcement,
    );
    this.#controls.addEventListener("change", () => {
      this.#message.replaceChildren();
      if (cell && this.#isSubmitted) submitted.add(cell); // a friend's design becomes the reader's own
    });
    Object.assign(this.element, { scorecard: this }); // for hosts and tests
    this.#draw();
  }

  /** Follows a change of the design. @param {ScorecardData} data */
  show(data) {
    this.#before = this.#isRevealed ? this.data.scorecard.total : undefined;
    this.data = data;
    this.#update();
  }

  /** Whether the reader has ever seen the figures of their own design. A friend's design does not count. */
  get #isStored() {
    return Boolean(this.#cell?.progress.get(this.data.question));
  }

  #submitDesign() {
    const cell = this.#cell;
    this.#isSubmitted = true;
    if (cell) submitted.add(cell);
    this.#results.focus({ preventScroll: true }); // the button is about to be hidden
    this.#update();
    if (this.#isRevealed) this.#totals.scrollIntoView({ block: "nearest" });
    else if (cell) this.#runDesign(cell);
  }

  /**
   * Runs the chosen design again, because the first attempt may have failed. If the program
   * cannot run, the reader can still submit the design whose figures the card has.
   * @param {LiveCell} cell
   */
  async #runDesign(cell) {
    try {
      await cell.follow();
    } catch (error) {
      if (isAborted(error)) return;
      const goBack = button("Use the previous design instead", () => {
        cell.revert();
        this.#submitDesign();
      });
      this.#message.replaceChildren(html("pre", {}, messageOf(error)), html("div", { class: "fs-answers" }, goBack));
      this.#message.scrollIntoView({ block: "nearest" });
    }
  }

  /** Draws the card and announces its result, if the reader may see that by now. */
  #update() {
    const { wanted, design } = this,
      cell = this.#cell;
    this.#isRevealed ||= this.#isSubmitted && Object.keys(design).every((label) => design[label] === wanted[label]);
    if (this.#isRevealed && cell && submitted.has(cell) && !this.#isStored)
      cell.progress.set(this.data.question, { goals: [] });
    this.#message.replaceChildren();
    this.#closeReplay();
    this.#draw();
    const { scorecard, goals } = this.data,
      totals = columns.map(({ key, title }) => `${title}: ${scorecard.total[key].text}.`),
      reached = goals.filter((goal) => goal.reached).map(({ text }) => `Goal reached: ${text}`);
    setText(this.#announcement, this.#isRevealed ? [...totals, this.#resembles.textContent, ...reached].join(" ") : "");
  }

  /** The design whose scorecard is shown. @returns {Design} */
  get design() {
    return Object.fromEntries((this.data.controls ?? []).map(({ label, options, chosen }) => [label, options[chosen]]));
  }

  /** The design that the controls show, for which the program may not have answered yet. @returns {Design} */
  get wanted() {
    return { ...this.design, ...Object.fromEntries(this.#cell?.chosen ?? []) };
  }

  /**
   * Moves several controls at once. The program ignores what it does not offer, so compare `design` afterwards.
   * @param {Design} design
   * @param {boolean} submits says whether to show its figures to a reader who has submitted no design yet
   */
  async choose(design, submits) {
    const cell = this.#cell;
    if (!cell) return;
    for (const [label, option] of Object.entries(design)) cell.chosen.set(label, option);
    cell.isMoved = true;
    this.#isSubmitted ||= submits;
    this.#isRevealed = false; // the figures belong to another design, which this one is not compared with
    this.#draw();
    this.#hideUnknownControls();
    try {
      await cell.update();
    } catch (error) {
      if (isAborted(error)) throw error;
      cell.revert();
      this.#drawControls();
      throw error;
    } finally {
      for (const [label, option] of Object.entries(design))
        if (cell.chosen.get(label) === option) cell.chosen.delete(label);
      for (const node of this.#controls.children) set(node, { "data-unknown": false });
    }
  }

  /** Hides the controls after the first one that has moved, because only the program knows which ones follow it. */
  #hideUnknownControls() {
    const { wanted, design } = this,
      moved = (this.data.controls ?? []).findIndex(({ label }) => design[label] !== wanted[label]);
    [...this.#controls.children].forEach((node, i) => set(node, { "data-unknown": moved >= 0 && i > moved }));
  }

  #draw() {
    const { rows, resembles, note } = this.data.scorecard;
    this.#drawControls();
    this.#drawTotals();
    this.#resembles.replaceChildren(html("b", {}, "Your chain resembles "), resembles);
    setText(this.#note, note);
    this.#plans.replaceChildren(...rows.flatMap(({ name, story }) => [html("dt", {}, name), html("dd", {}, story)]));
    if (String([...this.#rows.keys()]) !== String(rows.map(({ name }) => name))) {
      for (const { element } of this.#rows.values()) element.remove();
      this.#rows.clear();
    }
    for (const row of rows) this.#drawRow(row);
    this.#drawGoals();
    const isPlayed = this.#isRevealed || this.#isStored;
    set(this.element, { "data-judged": isPlayed, "data-played": isPlayed, "data-revealed": this.#isRevealed });
    this.element.dispatchEvent(new Event("faultline-progress", { bubbles: true }));
  }

  #drawControls() {
    list(
      this.#controls,
      this.data.controls ?? [],
      ({ label }) => label,
      () => html("div"),
      (node, control) => {
        if (!this.#views.has(node)) this.#views.set(node, new ControlView(node, () => this.#cell));
        this.#views.get(node)?.show({ [controlType]: control });
      },
    );
  }

  #drawTotals() {
    const tiles = columns.map(({ key, title }) => {
      const figure = this.data.scorecard.total[key],
        before = this.#before?.[key].text,
        change = before === undefined ? "across all tricks" : before === figure.text ? "as before" : `was ${before}`,
        parts = [html("span", {}, title), " ", html("b", {}, figure.text), " ", html("small", {}, change), " "];
      return html("p", { "data-column": key, "data-zero": !(figure.share > 0) }, ...parts);
    });
    this.#totals.replaceChildren(...tiles);
  }

  /** @returns {string[]} */
  #keptGoals() {
    const kept = /** @type {{goals?: unknown} | undefined} */ (this.#cell?.progress.get(this.data.question));
    return Array.isArray(kept?.goals) ? kept.goals.map(String) : [];
  }

  /** Stores the goals that this design reaches, and ticks them. Earlier ones get a note, even if they are no longer set. */
  #drawGoals() {
    const { question, goals } = this.data,
      earlier = this.#keptGoals(),
      held = goals.filter((goal) => goal.reached && this.#isRevealed).map(({ text }) => text),
      reached = [...new Set([...earlier, ...held])];
    if (held.length > 0 && this.#isStored) this.#cell?.progress.set(question, { goals: reached });
    const items = [...new Set([...goals.map(({ text }) => text), ...earlier])].map((text, i) => {
      const holds = held.includes(text),
        isEarlier = !holds && reached.includes(text),
        label = `Goal ${i + 1}, ${holds ? "reached by this design" : "not reached"}`,
        tick = html("i", { class: "fs-tick", role: "img", "aria-label": label }, holds ? "✓" : String(i + 1)),
        words = html("div", {}, text, isEarlier ? html("small", {}, "★ Reached with an earlier design") : "");
      return html("li", { "data-reached": holds || isEarlier, "data-earlier": isEarlier }, tick, words);
    });
    if (this.#goals.textContent !== items.map((item) => item.textContent).join(""))
      this.#goals.replaceChildren(...items);
  }

  /** @param {Row} row */
  #drawRow(row) {
    const { element } = this.#rows.get(row.name) ?? this.#addRow(row.name),
      cells = element.querySelectorAll(/** @type {"td"} */ ("td[data-column]"));
    columns.forEach(({ key }, i) => {
      setText(cells[i], row[key].text);
      drawBar(cells[i], row[key]);
    });
    element.querySelector(".fs-cause")?.replaceChildren(html("span", {}, row.story), " ", row.cause);
  }

  /** @param {string} name */
  #addRow(name) {
    const watch = button(name, () => this.#toggleReplay(name), { "aria-expanded": "false", title: "Watch this trick" }),
      place = html("div", { class: "fs-watching" }),
      close = button("‹ All tricks", () => {
        this.#closeReplay();
        watch.focus();
      }),
      figures = columns.map(({ key, short }) => html("td", { "data-column": key, "data-title": short })),
      element = html(
        "tbody",
        {},
        html("tr", {}, html("th", { scope: "row" }, watch), ...figures),
        html(
          "tr",
          {},
          html(
            "td",
            { colspan: 4 },
            html("div", { class: "fs-tools fs-close" }, close),
            html("p", { class: "fs-cause" }),
            place,
          ),
        ),
      ),
      row = { element, place, watch };
    this.#table.append(element);
    this.#rows.set(name, row);
    return row;
  }

  /** Asks the program for a day that shows what a trick does, and plays it. @param {string} name */
  async #toggleReplay(name) {
    const wasOpen = this.#watched?.name === name,
      row = this.#rows.get(name),
      cell = this.#cell;
    this.#closeReplay();
    if (wasOpen || !row) return;
    /** @type {{name: string, replay?: Replay}} */
    const watched = (this.#watched = { name });
    /** @param {(Node | string)[]} content */
    const say = (...content) =>
      this.#watched === watched &&
      row.place.replaceChildren(html("div", { class: "faultline-message", role: "status" }, ...content));
    this.#markOpen(row, true);
    if (!cell?.hasProgram) return say("This is a saved result. To watch the trick, open the lesson in the lab.");
    say("Running the trick again…");
    try {
      const day = this.data.scorecard.rows.find((other) => other.name === name)?.day;
      const data = await cell.programOf(this.data.key, this.#view).ask(/** @type {any} */ ({ trick: name, day }));
      if (this.#watched !== watched) return;
      watched.replay = new Replay(/** @type {ReplayData} */ (/** @type {unknown} */ (data)), this.#palette);
      row.place.replaceChildren(watched.replay.element);
      row.element.scrollIntoView({ block: "nearest" });
    } catch (error) {
      if (isAborted(error)) return;
      if (!(error instanceof NotRun)) return say(html("pre", {}, messageOf(error)));
      const run = () => {
        say("Running… The first time, this can take a minute.");
        cell.activate().catch((failure) => say(html("pre", {}, messageOf(failure))));
      };
      say("To watch a trick, the cell's program must run first. ", button(cell.offer(), run));
    }
  }

  #closeReplay() {
    const row = this.#rows.get(this.#watched?.name ?? "");
    this.#watched?.replay?.dispose();
    this.#watched = undefined;
    if (!row) return;
    row.place.replaceChildren();
    this.#markOpen(row, false);
  }

  /** @type {(row: {element: HTMLElement, watch: HTMLElement}, isOpen: boolean) => void} */
  #markOpen({ element, watch }, isOpen) {
    set(watch, { "aria-expanded": String(isOpen) });
    for (const marked of [element, this.element]) set(marked, { "data-watching": isOpen });
  }

  dispose() {
    this.#closeReplay();
  }
}
