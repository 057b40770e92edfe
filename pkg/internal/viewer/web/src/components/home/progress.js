// The student's place in the course: what is finished, and what comes next.

import { plural } from "../../plural.js";
import { betsText, countPlaced, isLessonDone } from "./lessons.js";
import paths from "./paths.json" with { type: "json" };

/** @import { Exercise, Inventory, Lesson } from "../../host.js" */

/** @type {(path: string) => string} Returns "17.2" for notebooks/17.2-total-order.ipynb, and "03a" for 03a-exactly-once. */
export const numberOf = (path) => path.replace(/^.*\//, "").split("-")[0];

/** @type {(exercise: Exercise) => string} */
export const labelOf = ({ name, title }) => `${numberOf(name)} ${title}`;

/** @type {(exercise: Exercise) => boolean} */
export const isDone = ({ best, points }) => best >= points;

/** @type {(exercise: Exercise) => boolean} Reports whether handing in the notebook may give less than its best points. */
const hasChanged = ({ path, best, present = 0 }) => Boolean(path) && present < best;

/** @type {(exercise: Exercise) => string} Returns the points of the notebook as it is, and then any better ones. */
export const pointsText = (exercise) => {
  const { present, best, points } = exercise;
  if (!hasChanged(exercise)) return `${best} of ${points}${isDone(exercise) ? " ✓" : ""}`;
  return `${present === undefined ? "no verdict is recorded for this version" : `${present} of ${points}`}; best so far: ${best}`;
};

/** @type {(exercise: Exercise) => string} */
export const labelWithPoints = (exercise) => {
  const label = (isDone(exercise) ? "✓ " : "") + labelOf(exercise);
  return hasChanged(exercise) || (exercise.best > 0 && !isDone(exercise))
    ? `${label} (${pointsText(exercise)})`
    : label;
};

/** @type {(exercise: {name: string}) => boolean} */
export const isQuiz = ({ name }) => /^00[ab]-/.test(name);

/** @type {(exercise: Exercise) => boolean} The project ends the course, and belongs to no lesson. */
export const isProject = ({ lesson }) => lesson === "project";

/** @type {(lesson: Lesson) => boolean} These notebooks are for looking things up, and are not steps of the course. */
export const isReference = ({ path }) =>
  /\/(19-can-you-trust-this|89-three-charts|90-gallery|91-glossary|92-go-primer)\.ipynb$/.test(path);

/** @type {(lesson: Lesson) => boolean} Further reading goes beyond the lesson of the same number. */
export const isFurther = ({ path }) => path.startsWith("notebooks/further/");

/** @type {(inventory: Inventory) => Exercise[]} Returns the exercises that the student has been given. */
export const assigned = ({ exercises }) => exercises.filter(({ path }) => path);

/** @type {(exercise: Exercise) => string} Returns its path in the course, wherever the student keeps it. */
const stepOf = ({ name }) => `exercises/${name}.ipynb`;

/** @type {(exercise: Exercise) => boolean} */
export const isStep = (exercise) => paths.short.steps.includes(stepOf(exercise));

/** @type {(inventory: Inventory) => boolean} The student has all the exercises of the short path, and no points in others. */
export const takesShortPath = (inventory) =>
  assigned(inventory).filter(isStep).length === paths.short.steps.filter((s) => s.startsWith("exercises/")).length &&
  inventory.exercises.every((e) => isStep(e) || isQuiz(e) || e.best === 0);

/** @type {(inventory: Inventory) => Exercise[]} Returns the exercises of the student's path, even if their notebooks have gone. */
export const counted = (inventory) =>
  inventory.exercises.filter(takesShortPath(inventory) ? isStep : ({ path, best }) => path || best > 0);

/** @typedef {Lesson & {name?: string, isBegun: boolean, isDone: boolean}} Step a lesson, or an exercise if it has a name */

export const tour = "notebooks/00-blockchain-tour.ipynb";

/** @type {(inventory: Inventory) => Step[]} Returns the steps of the short path that the student has. */
const givenSteps = (inventory) =>
  paths.short.steps.flatMap((step) => {
    const e = assigned(inventory).find((e) => stepOf(e) === step);
    if (e) return [{ ...e, title: labelOf(e), isBegun: e.best > 0, isDone: isDone(e) }];
    // A lesson from which an instructor has removed all bets could never be done.
    const lessons = inventory.notebooks.filter(({ path, bets }) => path === step && bets?.length !== 0);
    return lessons.map((lesson) => ({ ...lesson, isBegun: countPlaced(lesson) > 0, isDone: isLessonDone(lesson) }));
  });

/** @type {(inventory: Inventory) => boolean} */
export const hasTour = (inventory) => givenSteps(inventory)[0]?.path === tour;

/** @type {(inventory: Inventory) => Step[]} Returns the student's steps. Whoever has begun a later one may skip the tour. */
export const shortPath = (inventory) => {
  const steps = givenSteps(inventory),
    hasMovedOn = steps.some(({ path, isBegun }) => path !== tour && isBegun);
  return steps.filter(({ path, isDone }) => path !== tour || isDone || !hasMovedOn);
};

/** @type {(inventory: Inventory) => boolean} A class may lack steps of the short path, but not its first or its last. */
export const hasCompletedShortPath = (inventory) =>
  hasTour(inventory) &&
  shortPath(inventory).every((step) => step.isDone) &&
  inventory.exercises.some((e) => stepOf(e) === paths.short.steps.at(-1) && isDone(e));

/** @type {(inventory: Inventory) => string} Says how far the student has come on the short path, and what is missing. */
export const standing = (inventory) => {
  if (hasCompletedShortPath(inventory)) return "You have completed the short path.";
  const steps = shortPath(inventory),
    open = steps.filter((step) => !step.isDone);
  if (open.length === 0 || open.length === steps.length) return "";
  const named = open.slice(0, 3).map((step) => `“${step.title}”${countPlaced(step) > 0 ? ` (${betsText(step)})` : ""}`);
  if (open.length > named.length) named.push(`${open.length - named.length} more`);
  const missing = new Intl.ListFormat("en-GB").format(named);
  return `You have done ${steps.length - open.length} of the ${steps.length} steps of the short path. Still to do: ${missing}.`;
};

/** @type {(inventory: Inventory, name: string) => Step | undefined} Returns the first unfinished step after an exercise, or else before it. */
export const stepAfter = (inventory, name) => {
  const steps = shortPath(inventory);
  return [...steps.slice(steps.findIndex((step) => step.name === name) + 1), ...steps].find((step) => !step.isDone);
};

/**
 * Returns the lesson that an exercise belongs to. Two lessons have the number 00: the quiz
 * belongs to the tour, which comes first, and the warm-up belongs to "Start here".
 * @type {(inventory: Inventory, exercise: Exercise) => Lesson | undefined}
 */
export const lessonOf = ({ notebooks }, exercise) => {
  const lessons = notebooks.filter((l) => !l.isOwn && !isFurther(l) && numberOf(l.path) === exercise.lesson);
  return lessons.at(exercise.lesson === "00" && !isQuiz(exercise) ? -1 : 0);
};

/** @type {(inventory: Inventory) => string} */
export const summary = (inventory) => {
  const all = counted(inventory),
    sum = (/** @type {"best" | "points"} */ field) => all.reduce((total, e) => total + e[field], 0);
  const path = takesShortPath(inventory) ? "Short path" : "Whole course";
  const text = `${path}: ${all.filter(isDone).length} of ${all.length} exercises finished; ${sum("best")} of ${sum("points")} points.`;
  const changed = all.filter(hasChanged).length;
  if (changed === 0) return text;
  return `${text} These are your best results. In ${plural(changed, "exercise")}, the notebook as it is now may earn less.`;
};

/**
 * Returns the first unfinished exercise after the named one. After the last, it starts again at the first.
 * @type {(inventory: Inventory, name: string) => Exercise | undefined}
 */
export const following = (inventory, name) => {
  const left = assigned(inventory).filter((e) => !isDone(e) && e.name !== name);
  return left.find((e) => e.name > name) ?? left[0];
};

/** The notebooks that this browser has shown, with the latest one last. They are only a convenience, so storage may fail. */
export class Visits {
  #key;

  /** @param {string} course tells apart the courses that share an origin */
  constructor(course) {
    this.#key = `faultline-visits ${course}`;
  }

  /** @returns {string[]} */
  get paths() {
    try {
      return [...JSON.parse(localStorage.getItem(this.#key) ?? "[]")];
    } catch {
      return [];
    }
  }

  /** @param {string} path */
  add(path) {
    try {
      localStorage.setItem(this.#key, JSON.stringify([...this.paths.filter((other) => other !== path), path]));
    } catch {
      /* the storage is full or forbidden */
    }
  }
}
