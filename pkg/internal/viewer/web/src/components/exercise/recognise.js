// Tells from a notebook's text which exercise it is, because tools remove metadata.
// This file is the twin of pkg/lab/notebook/recognise.go.

// In a class that gives the exercise other points, the call of Check is the argument of Exercise.OutOf.
const card = String.raw`^nb\.Card\((?:\w+\.Exercise\.OutOf\(\d+,\s*)?`;
const check = new RegExp(String.raw`${card}\w+\.Check\(`, "m");
const addedCheck = new RegExp(String.raw`${card}ex(\d\d[a-z])\.Check\(`, "m");

/** @param {string} source */
export const hasCheck = (source) => check.test(source);

/**
 * Reports whether a text cell may be an answer whose cell has changed its type by accident.
 * @param {string} source
 */
export const mayBeAnswer = (source) => /^(#{1,6} )?(func|type|var|const) /m.test(source);

/**
 * Returns the number, such as "04b", of the exercise whose cells have these texts, or "" if they
 * are no exercise's. The file's name decides if the title has been deleted.
 * @type {(sources: string[], path: string) => string}
 */
export const recognise = (sources, path) => {
  const text = sources.join("\n");
  const [, number] =
    addedCheck.exec(text) ?? /^# (\d\d[a-z]) · /m.exec(text) ?? /(?:^|\/)(\d\d[a-z])\b[^/]*$/.exec(path) ?? [];
  if (number && hasCheck(text)) return number;
  if (/^# Quiz: the tour in /m.test(text)) return "00a";
  return /^This quiz was written for \*\*/m.test(text) ? "00b" : "";
};

/**
 * Returns the exercise with this name or number.
 * @type {<T extends {name: string}>(exercises: T[], wanted: string) => T | undefined}
 */
export const findExercise = (exercises, wanted) =>
  exercises.find(({ name }) => name === wanted || name.split("-")[0] === wanted);
