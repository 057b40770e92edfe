// The rules for hints and for the next exercise. The faultline command has the same rules in
// pkg/cli, and both are tested with the cases in pkg/cli/testdata/progress.json.

import { isQuiz } from "../../components/home/progress.js";

/** @import { Hints, Stuck } from "../../host.js" */

/**
 * @typedef {object} Asked
 * @property {number} hints the number of general hints given
 * @property {string} [step] the check whose hint was given last
 * @property {string} [pointer] what was given in place of that check's own hint
 */
/** @typedef {{name: string, hints: string[], checkHints?: Record<string, string>}} Hinted */

/**
 * Gives the hint for the check, unless that was the last check to get one. Then it gives a general
 * hint. With again, it only repeats what has been given. It returns the hints and the new state.
 * A pointer to an earlier part takes the place of the check's hint.
 * @type {(exercise: Hinted, asked: Asked, stuck: Stuck, again: boolean) => [Hints, Asked]}
 */
export const nextHints = ({ name, hints, checkHints = {} }, asked, stuck, again) => {
  const last = { check: asked.step ?? "", pointer: asked.pointer ?? "" };
  const { check, pointer } = again ? last : stuck;
  const isNew = last.check !== check || last.pointer !== pointer || (again && asked.hints === 0);
  const hint = pointer || (Object.hasOwn(checkHints, check) ? checkHints[check] : "");
  const step = hint ? { check, hint, new: isNew } : undefined;
  const first = (/** @type {number} */ count) => ({
    exercise: name,
    total: hints.length,
    hints: hints.slice(0, count),
    ...(step && { step }),
  });
  if (step?.new) return [first(asked.hints), { ...asked, step: check, pointer }];
  if (hints.length === 0) throw new Error(`${name} has no general hints, but each failed check gives one`);
  if (again && asked.hints === 0) throw new Error(`no hint for ${name} has been given yet`);
  const count = again || asked.hints >= hints.length ? asked.hints : asked.hints + 1;
  return [first(count), { ...asked, hints: count }];
};

/**
 * Returns the name of the unfinished exercise that was edited last, or else of the first
 * unfinished one, or "". A quiz that has not been edited comes last.
 * An exercise that is as it was handed out has no time of editing.
 * @param {{name: string, done: boolean, edited?: number}[]} exercises
 */
export const nextExercise = (exercises) => {
  const left = exercises.filter(({ done }) => !done);
  const first = left.find((e) => !isQuiz(e)) ?? left[0];
  return left.reduce((latest, e) => ((e.edited ?? 0) > (latest.edited ?? 0) ? e : latest), first)?.name ?? "";
};

/** @type {(share: number, points: number) => number} Rounds down, so that only a complete solution has all points. */
export const pointsOf = (share, points) => Math.floor(share * points + 1e-9);
