// A bet on what a cell shows. Its style sheet hides the cell's later outputs until the reader
// has chosen an answer. The data may come from a notebook that nobody trusts, so its values
// are only ever shown as text.

import { html, set, setText } from "../../dom.js";
import { buttons } from "../cluster/widgets.js";
import { orderFor, thisReader } from "./answers.js";
import { timeAfter, withdrawn } from "./record.js";

/** @import { LiveCell } from "../controls/live.js" */
/** @import { BetData, Progress } from "./types.js" */

export class Bet {
  #question = html("span");
  #answers = html("div", { class: "fb-answers" });
  #verdict = html("p", { class: "fb-verdict", role: "status" });
  element = html(
    "div",
    { class: "faultline-bet", role: "group", tabindex: -1 },
    html("p", {}, html("b", {}, "Predict: "), this.#question),
    this.#answers,
    this.#verdict,
  );
  /** @type {Progress | undefined} undefined until the reader bets or skips */
  #progress;
  #cell;

  /** @param {BetData} data @param {LiveCell | undefined} cell */
  constructor(data, cell) {
    this.data = data;
    this.#cell = cell;
    const kept = /** @type {Progress | undefined} */ (cell?.progress.get(data.question));
    if (kept && !kept.isWithdrawn) this.#progress = kept;
    this.show(data);
    if (this.#progress) cell?.showExplanation(true);
  }

  /** Shows the bet on a run, which a control may have changed. @param {BetData} data */
  show(data) {
    this.data = data;
    const { guess } = this.#progress ?? {},
      isPlaced = Boolean(this.#progress);
    const isJudged = guess !== undefined && this.#progress?.exact === data.bet.exact,
      miss = isJudged ? "wrong" : "past";
    const answers = orderFor(thisReader(), data.question, data.answers).map((label) => ({
      label,
      key: `answer ${label}`,
      tone: !isPlaced ? undefined : label === data.bet.right ? "right" : label === guess ? miss : "past",
      disabled: isPlaced,
      act: () => this.#place(label),
    }));
    const other = isPlaced
      ? { label: "Bet again", act: () => this.#withdraw() }
      : { label: "Just show me", act: () => this.#place(undefined) };
    buttons(this.#answers, [...answers, { ...other, key: "other", tone: "quiet" }]);
    setText(this.#question, data.question + (data.bet.exact === data.bet.right ? "" : " Choose the closest."));
    setText(this.#verdict, this.#judge());
    set(this.element, {
      "aria-label": data.question,
      "data-placed": isPlaced,
      "data-won": isJudged && String(guess === data.bet.right),
    });
  }

  #judge() {
    if (!this.#progress) return "";
    const { guess, right, exact } = this.#progress,
      { bet } = this.data,
      answer = bet.exact === bet.right ? `“${bet.right}”` : `${bet.exact}, which is closest to ${bet.right}`;
    if (guess === undefined) return `The answer is ${answer}.`;
    if (exact !== bet.exact) return `The run has changed since you bet. The answer is now ${answer}.`;
    return guess === right
      ? `You called it! The answer is ${answer}.`
      : `You bet “${guess}”, but the answer is ${answer}.`;
  }

  /** @param {string | undefined} guess is undefined if the reader skips the bet */
  #place(guess) {
    const { right, exact } = this.data.bet;
    const placedAt = timeAfter(this.#cell?.progress.get(this.data.question));
    this.#progress = { guess, right, exact, won: guess === right, goals: [], placedAt };
    this.#cell?.progress.set(this.data.question, this.#progress);
    if (this.element.matches(":focus-within")) this.element.focus({ preventScroll: true }); // the button is about to be disabled
    this.show(this.data);
    this.#cell?.showExplanation(true);
  }

  #withdraw() {
    this.#cell?.progress.set(this.data.question, withdrawn(this.#cell.progress.get(this.data.question)));
    this.#progress = undefined;
    this.show(this.data);
    this.#cell?.showExplanation(false);
  }

  dispose() {}
}
