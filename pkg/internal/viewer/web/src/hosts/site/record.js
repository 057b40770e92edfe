// The student's record in this browser, which the plain pages and the lab share. Each bet, answer and
// exercise has its own key in localStorage, and every write is a merge, so no tab overwrites another.

import { answerIn, blankAnswer } from "../../components/quiz/answer.js";
import { mergeBet, timeAfter } from "../../components/scene/record.js";
import { announceProgress } from "../changes.js";
import { root } from "./root.js";

/** @import { Field } from "../../components/quiz/answer.js" */
/** @typedef {{text: string, checked?: boolean, changedAt?: number}} Answer to a question of the practice quiz */
/** @typedef {{text: string, passed: string[]}} Graded a hash of the latest verdict's text, and the checks that it passed */
/**
 * @typedef {{share: number, earned?: Record<string, number>, graded?: Graded} & import("./progress.js").Asked} Progress
 *   the best share of the points, the share that each graded text has earned by its hash, and the hints given
 */

/** @type {Map<string, string>} what the browser's storage has refused, which lasts as long as the page */
const unsaved = new Map();

/** @type {(key: string) => string | undefined} */
export const read = (key) => {
  try {
    return unsaved.get(key) ?? localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined; // storage is turned off
  }
};

/** @type {(key: string, text: string) => void} */
export const store = (key, text) => {
  if (read(key) === text && !unsaved.has(key)) return;
  try {
    localStorage.setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text);
  }
  announceProgress();
};

const storedKeys = () => {
  try {
    return Object.keys(localStorage);
  } catch {
    return []; // storage is turned off
  }
};

/**
 * Returns what is stored under keys that begin with a prefix, by the rest of the key.
 * @type {(prefix: string) => [string, string][]}
 */
export const storedUnder = (prefix) =>
  [...new Set([...storedKeys(), ...unsaved.keys()])]
    .filter((key) => key.startsWith(prefix))
    .sort()
    .map((key) => [key.slice(prefix.length), read(key) ?? ""]);

/** @type {(text: string | undefined) => any} A damaged entry counts as missing. */
const parse = (text) => {
  try {
    return JSON.parse(text ?? "") ?? undefined;
  } catch {
    return undefined;
  }
};

/** @type {(kind: string) => string} Returns how the keys of a kind begin. The name of a plain page follows. */
const prefixOf = (kind) => `faultline-${kind} ${root.pathname}read/`;

/** @type {(name: string) => string} Some servers show a page under its name without the ending. */
const withEnding = (name) => name.replace(/(\.html)?( |$)/, ".html$2");

/** @type {(page: string) => string} */
const betPrefix = (page) => `${prefixOf("scene")}${withEnding(page)} `;

/**
 * Returns the bets and goals of a lesson.
 * @param {string} page is the last part of the address of its plain page
 */
export const betsOn = (page) => ({
  /** @param {string} question */
  get: (question) => parse(read(betPrefix(page) + question)),
  /** @type {(question: string, bet: unknown) => void} */
  set(question, bet) {
    const merged = mergeBet(this.get(question), bet);
    if (merged) store(betPrefix(page) + question, JSON.stringify(merged));
  },
  /** Like set, except that the stored bet stays if neither is known to be later. @type {(question: string, bet: unknown) => void} */
  takeIn(question, bet) {
    this.set(question, mergeBet(bet, this.get(question)));
  },
  /** @returns {Record<string, unknown>} by question */
  all: () => Object.fromEntries(storedUnder(betPrefix(page)).map(([question, bet]) => [question, parse(bet)])),
});

/** @type {(name: string, bet: string) => void} */
const takeInBet = (name, bet) => {
  const [page, ...question] = name.split(" ");
  betsOn(page).takeIn(question.join(" "), parse(bet));
};

for (const [name, bet] of storedUnder(prefixOf("scene"))) if (name !== withEnding(name)) takeInBet(name, bet);

/** @type {(field: Field) => string} It has the version, so that an answer does not count for a question that has changed. */
const answerName = ({ question, version }) => `quiz.html ${question} ${version}`;

/** @type {(name: string) => Answer} */
const answerNamed = (name) => {
  const answer = parse(read(prefixOf("quiz") + name));
  return { ...answer, text: String(answer?.text ?? blankAnswer) };
};

/** @type {(name: string, answer: Answer | undefined) => void} The later answer wins. */
const takeInNamed = (name, answer) => {
  const kept = answerNamed(name),
    lead = (answer?.changedAt ?? 0) - (kept.changedAt ?? 0);
  if (lead > 0 || (lead === 0 && !answerIn(kept.text))) store(prefixOf("quiz") + name, JSON.stringify(answer ?? kept));
};

/** The answers to the practice quiz. */
export const answers = {
  /** @type {(field: Field) => Answer} */
  get: (field) => answerNamed(answerName(field)),
  /** @type {(field: Field, answer: Answer) => void} */
  takeIn: (field, answer) => takeInNamed(answerName(field), answer),
  /** @type {(field: Field, changes: Partial<Answer>) => void} */
  change(field, changes) {
    const kept = this.get(field);
    this.takeIn(field, { ...kept, ...changes, changedAt: timeAfter(kept) });
  },
  /** @type {(field: Field) => boolean} */
  isUnsaved: (field) => unsaved.has(prefixOf("quiz") + answerName(field)),
};

/** @type {(kind: string) => (name: string, text: string) => void} */
const unlessStored = (kind) => (name, text) => store(prefixOf(kind) + name, read(prefixOf(kind) + name) ?? text);

/** @type {Map<string, (name: string, text: string) => void>} how each kind of entry is taken in from another browser */
const kinds = new Map([
  ["scene", takeInBet],
  ["quiz", (name, text) => takeInNamed(name, parse(text))],
  ["guess", unlessStored("guess")],
  ["rule", unlessStored("rule")],
  ["design", unlessStored("design")],
]);

/** @typedef {Record<string, Record<string, string>>} Packed the entries by kind and name, without the site's address */

/** @returns {Packed} */
export const packRecord = () =>
  Object.fromEntries([...kinds.keys()].map((kind) => [kind, Object.fromEntries(storedUnder(prefixOf(kind)))]));

/** @param {Packed} record */
export const unpackRecord = (record) => {
  for (const [kind, takeIn] of kinds)
    for (const [name, text] of Object.entries(record[kind] ?? {})) takeIn(name, String(text));
};

const progressPrefix = `faultline ${root.pathname} `;

/** @type {(exercise: {name: string}) => Progress} */
export const progress = ({ name }) => ({ share: 0, hints: 0, ...parse(read(progressPrefix + name)) });

/** @type {(exercise: {name: string}, change: Partial<Progress>) => void} */
export const note = (exercise, change) =>
  store(progressPrefix + exercise.name, JSON.stringify({ ...progress(exercise), ...change }));

/** @returns {Record<string, Progress>} by exercise, including exercises that the site no longer has */
export const allProgress = () =>
  Object.fromEntries(storedUnder(progressPrefix).map(([name]) => [name, progress({ name })]));
