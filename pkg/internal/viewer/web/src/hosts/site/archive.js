// The one file that holds all of a student's work. docs/reference/formats.md describes its format.

import { plural } from "../../plural.js";
import { backupPath, carriesMore, sameWriting } from "../lab/documents.js";
import { allProgress, course, isBlank, note, progress } from "./course.js";
import { mergeHints } from "./progress.js";

/** @typedef {import("../lab/documents.js").Document} Document */
/** @typedef {import("./store.js").Store} Store */
/** @typedef {{faultline_work: number, faultline_version: string, files: Document[], progress: Record<string, import("./course.js").Progress>}} Archive */

const formatVersion = 1;

/**
 * Returns all work, including what is only in memory. It writes nothing, so it works when the storage is full.
 * @param {Store} store
 * @returns {Promise<Archive>}
 */
export const pack = async (store) => {
  const files = [];
  for (const path of await store.paths()) {
    const file = await store.current(path),
      otherTabs = await store.changedElsewhere(store.contextOf(path));
    if (file) files.push(file);
    if (file && otherTabs && !sameWriting(file, otherTabs)) files.push({ ...otherTabs, path: backupPath(path) });
  }
  return {
    faultline_work: formatVersion,
    faultline_version: course.version,
    progress: allProgress(),
    files: files.map(({ path, type, format, content, last_modified }) => ({
      path,
      type,
      format,
      content,
      last_modified,
    })),
  };
};

/** @param {any} file */
const isValidFile = (file) =>
  typeof file?.path === "string" &&
  file.path.split("/").every((/** @type {string} */ part) => !["", ".", ".."].includes(part)) &&
  ["notebook", "file", "directory"].includes(file.type) &&
  !Number.isNaN(Date.parse(file.last_modified)) &&
  (file.format === "json" || (["text", "base64"].includes(file.format) && typeof file.content === "string"));

/** @param {any} entry */
const isValidProgress = (entry) => entry?.share >= 0 && entry.share <= 1 && Number.isInteger(entry.hints);

/**
 * Returns the value as an archive, or throws an error that says why it is not one.
 * @type {(value: any, name: string) => Archive}
 */
export const checked = (value, name) => {
  if (value?.faultline_work > formatVersion)
    throw new Error(`${name} was saved by a newer version of Faultline. Update this page, and load it again.`);
  if (
    value?.faultline_work !== formatVersion ||
    !Array.isArray(value.files) ||
    !value.files.every(isValidFile) ||
    !value.progress ||
    !Object.values(value.progress).every(isValidProgress)
  ) {
    throw new Error(
      `${name} is damaged, or was not made by Save All My Work. Choose a file such as faultline-work-….json. Nothing was changed.`,
    );
  }
  return value;
};

/**
 * Makes a backup of a blank notebook if it carries code that the version in its place lacks, and says so.
 * @type {(store: Store, blank: Document, winner: Document) => Promise<string | undefined>}
 */
const keepCarried = async (store, blank, winner) =>
  carriesMore(blank, winner)
    ? `A version of ${blank.path} with other code from the earlier parts is kept as ${await store.backUp(blank)}.`
    : undefined;

/**
 * Adds one file. Of two different versions, the newer one gets the path and the other
 * becomes a backup. A blank notebook never wins, however new it is.
 * @param {Store} store
 * @param {Document} file
 * @returns {Promise<{loaded: boolean, remark?: string}>}
 */
const unpackFile = async (store, file) => {
  const here = await store.current(file.path);
  if (here && (here.type === "directory") !== (file.type === "directory")) {
    throw new Error(
      `Loading stopped, because ${file.path} is a folder in one place and a file in the other. Rename it here, and load your work again.`,
    );
  }
  const newer = !here || Date.parse(file.last_modified) > Date.parse(here.last_modified);
  let remark;
  if (here && (file.type === "directory" || sameWriting(here, file))) {
    if (!newer) return { loaded: false };
  } else if (here && !(await isBlank(here))) {
    if (await isBlank(file)) return { loaded: false, remark: await keepCarried(store, file, here) };
    if (!newer)
      return {
        loaded: false,
        remark: `${file.path} is newer in this browser and was left as it is. The version from the file is ${await store.backUp(file)}.`,
      };
    remark = `${file.path} was replaced by the newer version from the file. The previous one is ${await store.backUp(here)}.`;
  } else if (here) {
    remark = await keepCarried(store, here, file);
  }
  await store.put(file);
  return { loaded: file.type !== "directory", remark };
};

/**
 * Adds an archive to the work in this browser, and returns a report for the student.
 * @type {(store: Store, archive: Archive) => Promise<string>}
 */
export const unpack = async (store, archive) => {
  await store.saveOpen();
  for (const [name, loaded] of Object.entries(archive.progress)) {
    const here = progress({ name });
    note({ name }, { share: Math.max(here.share, loaded.share), ...mergeHints(here, loaded) });
  }
  const results = [];
  for (const file of archive.files) results.push(await unpackFile(store, file));
  const count = results.filter(({ loaded }) => loaded).length;
  const summary =
    count === 0
      ? "Loaded your points and hints. No file was newer than the one in this browser."
      : `Loaded ${plural(count, "file")}, and your points and hints.`;
  return [summary, ...results.flatMap(({ remark }) => remark ?? [])].join("\n\n");
};
