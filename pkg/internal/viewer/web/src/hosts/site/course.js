// What the site publishes, and the student's points and hints.

import { writingOf } from "../lab/documents.js";
import { plainPageAmong } from "./plainpage.js";
import { root } from "./root.js";

/** @typedef {{title: string, lesson: string, path: string, points: number, verdict: string} & import("./progress.js").Hinted} Exercise */
/** @typedef {{text: string, passed: string[]}} Graded a hash of the latest verdict's text, and the checks that it passed */
/** @typedef {{share: number, graded?: Graded} & import("./progress.js").Asked} Progress the best share of the points, and the hints given */

/** @param {string} path below the site's address */
export const getJSON = async (path) => (await fetch(new URL(path, root))).json();

/** @type {[{notebooks: {path: string, title: string}[], exercises: Exercise[], language: Content, version: string}, Manifest]} */
export const [course, manifest] = await Promise.all([getJSON("page/course.json"), getJSON("version.json")]);

/** @type {(path: string, version?: Manifest) => boolean} */
export const isPublished = (path, version = manifest) => Object.hasOwn(version.files, `files/${path}`);

/**
 * Returns the address of a lesson's plain page, or undefined if the site has none.
 * @param {string} path of the lesson's notebook
 */
export const plainPageOf = (path) => plainPageAmong(path, manifest.files, root);

/**
 * Returns a notebook as the site publishes it, or undefined if it has none at that path.
 * @param {string} path
 * @returns {Promise<Content | undefined>}
 */
export const published = async (path) =>
  path.endsWith(".ipynb") && isPublished(path) ? getJSON(`files/${path}`) : undefined;

/**
 * Reports whether a file is a course notebook in which nothing has been written. It may still carry code.
 * @param {import("../lab/documents.js").Body} file
 */
export const isBlank = async (file) => {
  const content = await published(file.path).catch(() => undefined);
  return content !== undefined && writingOf(file) === writingOf({ path: file.path, format: "json", content });
};

const prefix = `faultline ${root.pathname} `; // of the keys in localStorage

/** @type {(exercise: {name: string}) => Progress} */
export const progress = ({ name }) => ({
  share: 0,
  hints: 0,
  ...JSON.parse(localStorage.getItem(prefix + name) ?? "{}"),
});

/** @type {(exercise: {name: string}, change: Partial<Progress>) => void} */
export const note = (exercise, change) =>
  localStorage.setItem(prefix + exercise.name, JSON.stringify({ ...progress(exercise), ...change }));

/**
 * Returns the progress by exercise, including exercises that the site no longer has.
 * @returns {Record<string, Progress>}
 */
export const allProgress = () =>
  Object.fromEntries(
    Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length))
      .map((name) => [name, progress({ name })]),
  );
