// Reads the data that travels beside a card.

import { parse, verdictType } from "../../outputs.js";

/** @import { Bundle, Verdict } from "../../host.js" */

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

/** @type {(outputs: Bundle[]) => string} Returns the name of the first failed check, or "". */
export const firstFailed = (outputs) => checksIn(outputs).find(({ passed }) => !passed)?.name ?? "";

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
