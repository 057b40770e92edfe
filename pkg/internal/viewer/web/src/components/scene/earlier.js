// Bets on questions that a lesson no longer asks. Their values are only ever shown as text.

import { html } from "../../dom.js";
import { plural } from "../../plural.js";

/** @import { Progress } from "./types.js" */

/** Begins the keys under which clusters keep their goals among the bets. */
export const goalPrefix = "Goal: ";

/** @type {(bet: unknown) => string} */
const identityOf = (bet) => JSON.stringify([Object(bet).guess, Object(bet).right, Object(bet).placedAt]);

/**
 * Adds a bet to others, and reports whether it is new. If another bet has its question, it gets a number.
 * @type {(bets: Pick<Map<string, unknown>, "get"> & {set(question: string, bet: unknown): unknown}, question: string, bet: unknown) => boolean}
 */
export const keepBet = (bets, question, bet) => {
  let key = question;
  for (let n = 2; bets.get(key); n++) {
    if (identityOf(bets.get(key)) === identityOf(bet)) return false;
    key = `${question} (${n})`;
  }
  bets.set(key, bet);
  return true;
};

/** @param {Partial<Progress>} bet */
const describe = ({ guess, right, won, goals, isWithdrawn }) => {
  const reached = Array.isArray(goals) ? goals.length : 0;
  return [
    guess === undefined ? "You placed no bet." : `You bet “${guess}”, and ${won ? "won" : "lost"}.`,
    isWithdrawn ? "You took the bet back." : "",
    right === undefined || right === "" ? "" : `The answer was “${right}”.`,
    reached > 0 ? `You reached ${plural(reached, "goal")}.` : "",
  ]
    .filter(Boolean)
    .join(" ");
};

/**
 * Returns a fold that lists bets, or undefined if there are none.
 * @param {[question: string, bet: unknown][]} bets
 */
export const listEarlierBets = (bets) => {
  const items = bets
    .filter(([, bet]) => bet && typeof bet === "object")
    .map(([question, bet]) => html("li", {}, html("i", {}, question), " ", describe(Object(bet))));
  if (items.length === 0) return undefined;
  const summary = html("summary", {}, `Your bets on questions that are no longer asked (${items.length})`);
  return html("details", { class: "faultline-earlier-bets" }, summary, html("ul", {}, ...items));
};
