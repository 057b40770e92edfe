// The hints and the list of exercises, as the panel shows them.

import { button, html } from "../../dom.js";
import { labelOf, pointsText, summary } from "../home/progress.js";

/** @import { Hints, Inventory } from "../../host.js" */

/** @type {(text: string, act: () => unknown) => HTMLButtonElement} Returns a button that looks like a link. */
export const link = (text, act) => button(text, act, { class: "faultline-link" });

/** @type {(text: string) => (HTMLElement | string)[]} Sets what stands between backticks as code. */
const withCode = (text) => text.split(/`([^`\n]+)`/).map((part, i) => (i % 2 ? html("code", {}, part) : part));

/** @type {(text: string) => HTMLElement} Shows a note that must not be missed. */
export const warning = (text) => html("p", { class: "faultline-warning" }, ...withCode(text));

/** @param {string} hint */
const paragraphs = (hint) => hint.split("\n").map((line) => html("p", {}, ...withCode(line)));

/** @param {string[]} hints */
const numbered = (hints) =>
  html("ol", { class: "faultline-hints" }, ...hints.map((hint) => html("li", {}, ...paragraphs(hint))));

/** @type {(given: Hints) => string} */
const remaining = ({ total, hints, check, revisited, preceding, unseen }) => {
  const left = total - hints.length;
  if (left > 0) return `There ${left === 1 ? "is 1 more hint" : `are ${left} more hints`}.`;
  if (!check) return "These are all the hints.";
  const onward = "press Hint for the hints of an earlier step";
  if (revisited) return unseen ? `If that does not help, ${onward}.` : "You have had the hints of all earlier steps.";
  const end = total > 0 ? "These are all the hints for this check." : "This check has no hints.";
  if (unseen) return `${end} If it still fails, ${onward}, because the bug may be there.`;
  if (preceding) return `${end} If it still fails, the bug may be in an earlier step, whose hints are below.`;
  return `${end} Hint moves on when this check passes, or when another fails.`;
};

/** @type {(failed: string, earlier: {check: string, hints: string[]}) => HTMLElement} */
const earlierStep = (failed, { check, hints }) =>
  html(
    "div",
    { class: "faultline-revisited faultline-new" },
    html(
      "p",
      {},
      html("b", {}, `If “${failed}” still fails, the bug may be in an earlier step,`),
      ` even if that step's check passes. Compare your code with the hints for “${check}”:`,
    ),
    numbered(hints),
  );

/**
 * Shows the hints given so far, and marks what is new. Older hints of other checks are folded.
 * @param {Hints} given
 */
export const hints = (given) => {
  const { exercise, hints, step, check = step?.check ?? "", earlier = [] } = given;
  const title = html("h2", {}, `Hints for ${exercise}`);
  if (given.ungraded)
    return [title, html("p", {}, "No check is known to fail. Press Verdict to check your present code.")];
  if (given.passed) {
    const offer = given.solution ? paragraphs(`Compare your code with our solution in \`${given.solution}\`.`) : [];
    return [title, html("p", {}, "You have passed all checks, so you need no hint."), ...offer];
  }
  const revisited = earlier.find(({ check }) => check === given.revisited);
  const lead = step && step.hint !== hints[0] ? step.hint : "";
  const list = numbered(hints);
  if (!revisited && (!lead || !step?.new)) list.lastElementChild?.classList.add("faultline-new");
  const folds = earlier
    .filter((other) => other !== revisited)
    .map(({ check, hints }) =>
      html(
        "details",
        {},
        html("summary", {}, check ? `Your hints for “${check}”` : "Your general hints"),
        numbered(hints),
      ),
    );
  return [
    title,
    ...(check ? [html("p", {}, html("b", {}, `For the check “${check}”:`), ` ${lead}`)] : []),
    list,
    ...(revisited ? [earlierStep(check, revisited)] : []),
    html("p", {}, remaining(given)),
    ...folds,
  ];
};

/**
 * @param {Inventory} inventory
 * @param {(path: string) => void} open
 * @param {(name: string) => void} hintsAgain
 */
export const exercises = (inventory, open, hintsAgain) => {
  const { exercises, next } = inventory;
  const table = html("table");
  const head = table.createTHead().insertRow();
  head.append(...["Exercise", "Points", "Hints"].map((text) => html("th", {}, text)));
  const body = table.createTBody();
  for (const exercise of exercises) {
    const row = body.insertRow();
    const label = labelOf(exercise);
    row
      .insertCell()
      .append(
        exercise.path
          ? link(label, () => open(exercise.path))
          : `${label} (missing or unreadable: “faultline reset ${exercise.name}” in a terminal brings it back)`,
      );
    row.insertCell().textContent = pointsText(exercise);
    if (exercise.name === next) {
      row.className = "faultline-next";
      row.cells[0].append(" ← go on here");
    }
    row.insertCell().append(exercise.hints > 0 ? link(`${exercise.hints} given`, () => hintsAgain(exercise.name)) : "");
  }
  return [html("h2", {}, "Exercises"), html("p", {}, summary(inventory)), ...unreadable(inventory), table];
};

/** @type {(inventory: import("../../host.js").Inventory) => HTMLElement[]} Flags the notebooks that had to be skipped. */
export const unreadable = (inventory) =>
  (inventory.unreadable ?? []).map(({ path, problem, remedy }) =>
    html("p", { class: "faultline-problem" }, `${path} was skipped: ${problem}. ${remedy}`),
  );
