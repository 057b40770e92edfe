// Reads the data that travels beside a card.

import { parse, verdictType } from "../../outputs.js";

/** @import { Bundle, Stuck, Verdict } from "../../host.js" */

/**
 * Returns the checks of all cards among the outputs. A damaged verdict has none.
 * @type {(outputs: Bundle[]) => Verdict["checks"]}
 */
export const checksIn = (outputs) =>
  outputs.flatMap((data) => {
    try {
      return [...parse(data[verdictType]).checks].filter((check) => typeof check.name === "string");
    } catch {
      return [];
    }
  });

/**
 * Cards that the student got together, from one run of some cells or from one verdict.
 * @typedef {object} Results
 * @property {number} at is larger for later ones, and 0 for saved ones
 * @property {Bundle[]} outputs
 * @property {string} [source] the text of their cell
 */

/** The pointer that live.CompileFirst defines. */
const compileFirst = "First correct the code that does not compile.";

/**
 * Sorts checks as the cells run them, which may differ from the grader's order.
 * It leaves them as they are unless the cells name them all.
 * @type {(checks: Verdict["checks"], cells: Results[]) => Verdict["checks"]}
 */
const inStepOrder = (checks, cells) => {
  const calls = cells.map(({ source }) => source?.match(/\.Check\(.*/)?.[0] ?? "").join("");
  const position = (/** @type {{name: string}} */ { name }) => calls.indexOf(JSON.stringify(name));
  return checks.some((check) => position(check) < 0) ? checks : [...checks].sort((a, b) => position(a) - position(b));
};

/**
 * Returns the check that a hint should be about. It is the first failed check
 * in whatever the student has run or selected last. A check that has passed since then does not count.
 * @type {(runs: Results[], selected?: Results) => Stuck}
 */
export const checkToHint = (runs, selected) => {
  // Saved cards have no order. One about a compiler error may be out of date, so it comes last among them.
  const isDoubtful = (/** @type {Results} */ { at, outputs }) =>
    Number(at === 0 && checksIn(outputs).some(({ pointer }) => pointer === compileFirst));
  const latestFirst = (/** @type {Results[]} */ list) =>
    [...list]
      .sort((a, b) => b.at - a.at || isDoubtful(a) - isDoubtful(b))
      .flatMap(({ outputs }) => inStepOrder(checksIn(outputs), runs));
  const results = latestFirst(runs);
  const latest = (/** @type {string} */ name) => results.find((check) => check.name === name);
  const candidates = latestFirst(selected ? [...runs, selected] : runs);
  const check = candidates.find(({ name }) => !latest(name)?.passed)?.name ?? "";
  const passed = [...new Set(results.map(({ name }) => name))].filter((name) => latest(name)?.passed);
  const isFresh = runs.some(({ at, outputs }) => at > 0 && checksIn(outputs).some(({ passed }) => !passed));
  return { check, pointer: latest(check)?.pointer ?? "", passed, isFresh };
};

/** @type {(stuck: Stuck) => string[]} Returns the arguments of `faultline hint`, which overrule the saved cards. */
export const hintCommand = ({ check, pointer, passed, isFresh }) => [
  "hint",
  "--json",
  `--check=${check}`,
  ...(isFresh ? [`--pointer=${pointer}`] : []), // without it, full marks overrule the card
  ...(passed.length > 0 ? passed : [""]).map((name) => `--passed=${name}`),
];

/** @type {(data: Bundle) => string} Returns the text of an output that is only a note about the card, or "". */
export const noteIn = (data) =>
  Object.keys(data).length === 1 ? [data["text/plain"] ?? ""].flat().join("").trim() : "";

/** @type {(outputs: Bundle[]) => boolean} Reports whether checks have run, and all have passed. */
export const allPassed = (outputs) => {
  const checks = checksIn(outputs);
  return checks.length > 0 && checks.every(({ passed }) => passed);
};

/** @type {(checks: Verdict["checks"]) => number} Returns the share of the points that was earned. */
export const shareOf = (checks) => {
  const sum = (/** @type {Verdict["checks"]} */ some) => some.reduce((total, { points }) => total + points, 0);
  return sum(checks.filter(({ passed }) => passed)) / (sum(checks) || 1);
};
