// How two records of the same bet become one. The result does not depend on the order of the merges,
// so tabs, notebooks and browsers agree after they have exchanged their records.

/** @import { Progress } from "./types.js" */
/** @typedef {Partial<Progress>} Stored a bet as any release has stored it, or the goals of a cluster */

/** @type {(value: unknown) => value is Stored} */
export const isStored = (value) => typeof value === "object" && value !== null;

/** @type {(value: unknown) => boolean} A skipped bet counts, and a withdrawn one does not. */
export const isPlaced = (value) => isStored(value) && !value.isWithdrawn;

/** @type {(bet: Stored) => number} A bet without a time is older than all others. */
const changeOf = ({ placedAt, changedAt }) => Number(changedAt ?? placedAt) || 0;

/** @type {(kept: unknown) => number} Returns the time for a change of a bet, even if another device's clock is ahead. */
export const timeAfter = (kept) => Math.max(Date.now(), isStored(kept) ? changeOf(kept) + 1 : 0);

/** @type {(kept: unknown) => Stored} */
export const withdrawn = (kept) => ({ ...Object(kept), isWithdrawn: true, changedAt: timeAfter(kept) });

/** @type {(bet: Stored) => string[]} */
const goalsOf = ({ goals }) => (Array.isArray(goals) ? goals : []);

/** @type {(a: Stored, b: Stored) => number} Is positive if the answer of a wins. */
const compareAnswers = (a, b) =>
  Number(a.guess !== undefined) - Number(b.guess !== undefined) || (a.placedAt ?? 0) - (b.placedAt ?? 0);

/** @type {(a: Stored, b: Stored) => number} Is positive if a says whether the bet is withdrawn. */
const compareChanges = (a, b) => changeOf(a) - changeOf(b) || Number(isPlaced(a)) - Number(isPlaced(b));

/**
 * Returns the latest guess, or else the latest skip, with the goals of both records. The latest change decides
 * whether the bet is withdrawn. If nothing tells the records apart, the second one wins.
 * @type {(a: unknown, b: unknown) => Stored | undefined}
 */
export const mergeBet = (a, b) => {
  if (!isStored(a)) return isStored(b) ? b : undefined;
  if (!isStored(b)) return a;
  const answer = compareAnswers(a, b) > 0 ? a : b,
    change = compareChanges(a, b) > 0 ? a : b;
  return {
    ...answer,
    goals: [...new Set([...goalsOf(a), ...goalsOf(b)])],
    isWithdrawn: change.isWithdrawn,
    changedAt: changeOf(change) === (answer.placedAt ?? 0) ? undefined : changeOf(change),
  };
};
