// The rules for hints and for the next exercise. The faultline command has the same rules in
// pkg/cli, and both are tested with the cases in pkg/cli/testdata/progress.json.

import { isQuiz } from "../../components/home/progress.js";

/** @import { Hints, Stuck } from "../../host.js" */

/**
 * @typedef {object} Asked
 * @property {number} hints the number of general hints given
 * @property {string} [step] the check whose hint was given last
 * @property {string} [pointer] what was given in place of that check's own hint
 * @property {Record<string, number>} [checks] the number of hints given for each check
 */
/**
 * @typedef {object} Hinted
 * @property {string} name
 * @property {string[]} checks in the order of the steps
 * @property {string[]} hints the general ones
 * @property {Record<string, string>} [checkHints] the first hint of each check
 * @property {Record<string, string[]>} [laterHints] if it is absent, the general hints follow the first
 */

/** @type {(asked: Asked) => Map<string, number>} Progress without counts has had the first hint of its step. */
const takenByCheck = ({ checks, step, pointer }) =>
  new Map(Object.entries(checks ?? (step && !pointer ? { [step]: 1 } : {})));

/** @type {(asked: Asked) => number} Counts the general hints and those of all checks. */
export const hintsTaken = (asked) => [...takenByCheck(asked).values()].reduce((sum, n) => sum + n, asked.hints);

/** @type {(here: Asked, loaded: Asked) => Asked} Returns the hints that were given in either place. */
export const mergeHints = (here, loaded) => {
  const taken = takenByCheck(here);
  for (const [check, count] of takenByCheck(loaded)) {
    if (Number.isInteger(count)) taken.set(check, Math.max(count, taken.get(check) ?? 0));
  }
  const { step, pointer } = here.step ? here : loaded;
  const checks = taken.size > 0 ? Object.fromEntries(taken) : here.checks;
  return { hints: Math.max(here.hints, loaded.hints), step, pointer, checks };
};

/** @type {(exercise: Hinted, check: string) => string[]} */
const hintsOf = ({ checkHints = {}, laterHints = {} }, check) =>
  [checkHints, laterHints].flatMap((hints) => (Object.hasOwn(hints, check) ? hints[check] : [])).filter(Boolean);

/** @type {(checks: string[], passed: string[]) => string} Returns the first that has not passed, or "". */
const nextCheck = (checks, passed) => checks.find((name) => !passed.includes(name)) ?? "";

/** @type {(stuck: Stuck, checks: string[]) => boolean} Reports whether no check is left to give a hint for. */
const hasPassedAll = ({ check, passed }, checks) => !check && passed.length > 0 && !nextCheck(checks, passed);

/**
 * Lets the checks that passed in a verdict of the present text overrule the cards, which may be older.
 * @type {(stuck: Stuck, checks: string[], passed: string[]) => Stuck}
 */
export const withVerdict = (stuck, checks, passed) => {
  const failed = nextCheck(checks, passed);
  if (failed || (stuck.check && stuck.isFresh)) return { ...stuck, check: stuck.check || failed, passed };
  return { check: "", pointer: "", passed, isSolved: true };
};

/**
 * Returns the checks whose hints have not all been taken, the last one first.
 * @type {(exercise: Hinted, checks: string[], taken: Map<string, number>) => string[]}
 */
const withHintsLeft = (exercise, checks, taken) =>
  checks.filter((check) => (taken.get(check) ?? 0) < hintsOf(exercise, check).length).reverse();

/**
 * Gives one more hint, if one is left and needed. After the check's last hint, it gives all those of one
 * earlier check, whose step may have the bug. With again, it only repeats what has been given.
 * It returns the hints and the new state. A pointer to another cause comes before the check's hints.
 * @type {(exercise: Hinted, asked: Asked, stuck: Stuck, again: boolean) => [Hints, Asked]}
 */
export const nextHints = (exercise, asked, stuck, again) => {
  const { name, checks } = exercise;
  const outcome = stuck.isSolved ? { passed: true } : { ungraded: true };
  if (!again && hasPassedAll(stuck, checks)) return [{ exercise: name, total: 0, hints: [], ...outcome }, asked];
  if (!exercise.laterHints) return nextGeneralHints(exercise, asked, stuck, again);
  if (again && !asked.step && hintsTaken(asked) === 0) throw new Error(`no hint for ${name} has been given yet`);
  const check = (again ? asked.step : stuck.check) || nextCheck(checks, stuck.passed);
  const { pointer } = again ? asked : stuck;
  const all = hintsOf(exercise, check);
  const taken = takenByCheck(asked);
  const before = taken.get(check) ?? 0;
  const isNewPointer = Boolean(pointer) && (asked.step !== check || asked.pointer !== pointer);
  const preceding = !again && stuck.passed.includes(check) ? 0 : Math.max(checks.indexOf(check), 0);
  const unseen = withHintsLeft(exercise, checks.slice(0, preceding), taken);
  const givesMore = !again && !isNewPointer;
  if (givesMore && before < all.length) taken.set(check, before + 1);
  const revisited = givesMore && before >= all.length ? unseen.shift() : undefined;
  if (revisited) taken.set(revisited, hintsOf(exercise, revisited).length);
  const givenFor = (/** @type {string} */ check) => hintsOf(exercise, check).slice(0, taken.get(check) ?? 0);
  const hints = givenFor(check);
  const earlier = [
    ...checks.map((check) => ({ check, hints: givenFor(check) })),
    { check: "", hints: exercise.hints.slice(0, asked.hints) },
  ].filter((list) => list.check !== check && list.hints.length > 0);
  /** @type {Hints} */
  const given = {
    exercise: name,
    check,
    total: all.length,
    hints,
    earlier,
    revisited,
    preceding,
    unseen: unseen.length,
  };
  if (pointer) given.step = { check, hint: pointer, new: isNewPointer || (hints.length === 0 && !revisited) };
  else if (hints.length > 0) given.step = { check, hint: all[0], new: hints.length === 1 && (again || before === 0) };
  return [given, again ? asked : { ...asked, step: check, pointer, checks: Object.fromEntries(taken) }];
};

/**
 * Gives the hint for the check in an exercise with one common list, unless that was the last
 * check to get one. Then it gives a general hint.
 * @type {(exercise: Hinted, asked: Asked, stuck: Stuck, again: boolean) => [Hints, Asked]}
 */
const nextGeneralHints = ({ name, hints, checkHints = {} }, asked, stuck, again) => {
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
