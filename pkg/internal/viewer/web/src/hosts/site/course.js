// What the site publishes.

import { writingOf } from "../lab/documents.js";
import { plainPageAmong } from "./plainpage.js";
import { root } from "./root.js";

/** @typedef {{title: string, lesson: string, path: string, points: number, verdict: string} & import("./progress.js").Hinted} Exercise */

/** @param {string} path below the site's address */
export const getJSON = async (path) => (await fetch(new URL(path, root))).json();

/** @type {[{notebooks: import("../../host.js").Lesson[], exercises: Exercise[], language: Content, version: string}, Manifest]} */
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
