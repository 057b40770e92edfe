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
  { key: "stolen", title: "Bikes stolen", short: "Bikes stolen" },
  { key: "turnedAway", title: "Customers turned away", short: "Turned away" },
  { key: "wait", title: "Typical wait", short: "Typical wait" },
];

let cards = 0;

/** @type {(element: HTMLElement, figure: Figure) => void} */
const drawBar = (element, { share }) => {
  element.style.setProperty("--share", String(Math.min(Math.max(Number(share), 0), 1)));
  set(element, { "data-zero": !(share > 0) });
};

/** Dispatches "faultline-progress" from its element when it shows a design. */
export class Scorecard {
  #palette = new Palette();
  #controls = html("div", { class: "fs-controls" });
  #totals = html("div", { class: "fs-totals", role: "status" });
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
  #isOpening = false; // a design that the reader has not just chosen is compared with none
  #view = `scorecard ${++cards}`;
  #cell;

  /** @param {ScorecardData} data @param {LiveCell | undefined} cell */
  constructor(data, cell) {
    this.data = data;
    this.#cell = cell;
    const titles = ["Trick", ...columns.map(({ short }) => short)];
    this.#table.append(
      html("thead", {}, html("tr", {}, ...titles.map((title) => html("th", { scope: "col" }, title)))),
    );
    this.element = html(
      "div",
      { class: "faultline-scene fs-scorecard", role: "group", "aria-label": data.question, tabindex: -1 },
      html(
        "div",
        { class: "fs-panel fs-design" },
        this.#controls,
        this.#totals,
        this.#resembles,
        this.#goals,
        this.tools,
      ),
      html("div", { class: "fs-panel fs-tricks" }, this.#table, this.#note),
    );
    Object.assign(this.element, { scorecard: this }); // for hosts and tests
    this.#draw(Boolean(cell?.isMoved));
  }

  /** Follows a change of the design. @param {ScorecardData} data */
  show(data) {
    this.#before = this.#isOpening ? undefined : this.data.scorecard.total;
    this.data = data;
    this.#closeReplay();
    this.#draw(true);
  }

  /** The design whose scorecard is shown. @returns {Design} */
  get design() {
    return Object.fromEntries((this.data.controls ?? []).map(({ label, options, chosen }) => [label, options[chosen]]));
  }

  /**
   * Moves several controls at once. The program ignores what it does not offer, so compare `design` afterwards.
   * @param {Design} design
   */
  async choose(design) {
    const cell = this.#cell;
    if (!cell) return;
    for (const [label, option] of Object.entries(design)) cell.chosen.set(label, option);
    cell.isMoved = true;
    this.#isOpening = true;
    try {
      await cell.update();
    } finally {
      this.#isOpening = false;
      for (const [label, option] of Object.entries(design))
        if (cell.chosen.get(label) === option) cell.chosen.delete(label);
    }
  }

  /** @param {boolean} isChanged says whether the reader has chosen this design */
  #draw(isChanged) {
    const { rows, resembles, note } = this.data.scorecard;
    this.#drawControls();
    this.#drawTotals();
    this.#resembles.replaceChildren(html("b", {}, "Your chain resembles "), resembles);
    setText(this.#note, note);
    for (const row of rows) this.#drawRow(row);
    this.#drawGoals(isChanged);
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

  /** Stores the goals that this design reaches, and ticks them. Those of earlier designs get a note. @param {boolean} isChanged */
  #drawGoals(isChanged) {
    const { question, goals } = this.data,
      kept = /** @type {{goals?: unknown} | undefined} */ (this.#cell?.progress.get(question)),
      earlier = Array.isArray(kept?.goals) ? kept.goals : [],
      reached = [...new Set([...earlier, ...goals.filter((goal) => goal.reached).map(({ text }) => text)])],
      isPlayed = isChanged || Boolean(kept);
    if (isChanged) this.#cell?.progress.set(question, { goals: reached });
    set(this.element, { "data-judged": isPlayed, "data-played": isPlayed });
    const items = goals.map(({ text, reached: holds = false }, i) => {
      const isEarlier = !holds && reached.includes(text),
        label = `Goal ${i + 1}, ${holds ? "reached" : "not reached"} by this design`,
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
      figures = columns.map(({ key, short }) => html("td", { "data-column": key, "data-title": short })),
      element = html(
        "tbody",
        {},
        html("tr", {}, html("th", { scope: "row" }, watch), ...figures),
        html("tr", {}, html("td", { colspan: 4 }, html("p", { class: "fs-cause" }), place)),
      ),
      row = { element, place, watch };
    this.#table.append(element);
    this.#rows.set(name, row);
    return row;
  }

  /** Asks the program for the day on which a trick did the most harm, and plays it. @param {string} name */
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
    set(row.watch, { "aria-expanded": "true" });
    if (!cell?.hasProgram) return say("This is a saved result. To watch the trick, open the lesson in the lab.");
    say("Running the trick again…");
    try {
      const data = await cell.programOf(this.data.key, this.#view).ask(/** @type {any} */ ({ trick: name }));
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
    set(row.watch, { "aria-expanded": "false" });
  }

  dispose() {
    this.#closeReplay();
  }
}
