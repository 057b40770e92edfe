// The story of a counterexample. Each of its lines leads to the event that it tells.

import { html, set } from "../../dom.js";
import { reducedMotion } from "./player.js";

/** @import { Player } from "./player.js" */
/** @import { Part, StoryLine } from "./types.js" */

/**
 * Returns the index of the latest line that a frame has reached, or -1. Of several lines
 * that tell one event, it prefers the one that the reader has chosen, and otherwise the last.
 * @type {(lines: StoryLine[], frame: number, chosen: number) => number}
 */
export const currentLine = (lines, frame, chosen) => {
  if (lines[chosen]?.frame === frame) return chosen;
  const reached = lines.flatMap((line) => (line.frame !== undefined && line.frame <= frame ? [line.frame] : []));
  const latest = Math.max(...reached);
  return lines.findLastIndex((line) => line.frame === latest);
};

/** @type {(details: string[]) => HTMLElement} */
const createFold = (details) =>
  html(
    "details",
    { hidden: details.length === 0 },
    html("summary", {}, "About this run"),
    html("ul", {}, ...details.map((text) => html("li", {}, text))),
  );

/** @implements {Part} */
export class Story {
  /** The index of the line that the reader has chosen last. */
  chosen = -1;
  /** The index of the line that is marked, or -1. */
  current = -1;
  /** The index of the line that the list has last scrolled to. */
  revealed = -1;

  /** @param {Player} player @param {Element} stage */
  constructor(player, stage) {
    const { story = [], details = [] } = player.run.recording;
    this.player = player;
    this.stage = stage;
    this.lines = story;
    /** The button of each line, or its text if it has no event. */
    this.rows = story.map((_, i) => this.createRow(i));
    this.list = html(
      "ol",
      { "aria-label": "What happens in this run", tabindex: -1 },
      ...this.rows.map((row) => html("li", {}, row)),
    );
    this.element = html(
      "div",
      { class: "fc-story" },
      this.list,
      html("p", { class: "fc-hint" }, "Choose a line to see its event. Use ↑ and ↓ for lines, and ← and → for events."),
      createFold(details),
    );
  }

  /** @param {number} index @returns {HTMLElement} */
  createRow(index) {
    const { text, breach, frame } = this.lines[index],
      isViolation = index === this.lines.length - 1;
    const content = html(breach || isViolation ? "strong" : "span", {}, isViolation ? `✗ ${text}` : text),
      marks = { class: "fc-told", "data-breach": breach, "data-violation": isViolation };
    if (frame === undefined) return html("div", marks, content);
    const row = html("button", { type: "button", ...marks }, content);
    row.addEventListener("click", ({ detail }) => {
      this.choose(index);
      if (detail > 0) this.revealStage(); // a key must leave the focused line in view
    });
    return row;
  }

  /** Scrolls to the stage if it is below the story, as on a phone. */
  revealStage() {
    if (this.stage.getBoundingClientRect().top >= this.element.getBoundingClientRect().bottom)
      this.stage.scrollIntoView({ block: "nearest", behavior: reducedMotion() ? "auto" : "smooth" });
  }

  /** Goes to the event of a line. @param {number} index */
  choose(index) {
    this.chosen = index;
    this.player.select(undefined);
    this.player.goTo(this.lines[index].frame ?? 0);
  }

  /** Goes to the next or previous line that has an event, and gives it the focus. @param {1 | -1} by */
  move(by) {
    const { lines } = this,
      { frame } = this.player;
    const current = currentLine(lines, frame, this.chosen),
      hasLeftIt = by < 0 && lines[current]?.frame !== frame;
    let index = hasLeftIt ? current : current + by;
    while (lines[index] && lines[index].frame === undefined) index += by;
    if (!lines[index]) return;
    this.choose(index);
    this.rows[index].focus();
  }

  update() {
    if (!this.player.stale) return;
    const current = currentLine(this.lines, this.player.frame, this.chosen);
    const isPast = this.lines[current]?.frame !== this.player.frame;
    this.rows.forEach((row, i) =>
      set(row, { "aria-current": i === current && "step", "data-past": i === current && isPast }),
    );
    if (current !== this.current) this.moveFocus(current);
    this.current = current;
    if (current !== this.revealed) this.revealLine(current);
  }

  /** Scrolls a long story, but not the page, until a line is in view. @param {number} index */
  revealLine(index) {
    const view = this.list.getBoundingClientRect(),
      { top, bottom } = this.rows[index]?.getBoundingClientRect() ?? view;
    this.list.scrollTop += Math.min(Math.max(Math.ceil(bottom - view.bottom), 0), top - view.top);
    this.revealed = index;
  }

  /**
   * Gives the focus to a line, if a line or the list has it. Before the first line, the list keeps it.
   * @param {number} index
   */
  moveFocus(index) {
    if (this.list.matches(":focus-within")) (this.rows[index] ?? this.list).focus({ preventScroll: true });
  }
}
