// The one file that holds all of a student's work. docs/reference/formats.md describes its format.

import { plural } from "../../plural.js";
import { baseName, carriesMore, inBackups, isBackup, sameWriting } from "../lab/documents.js";
import { backUp } from "./backups.js";
import { course, isBlank } from "./course.js";
import { addHistory, download, fingerprint, historyOf, markDownloaded, markRecordDownloaded } from "./downloads.js";
import { presentPoints } from "./points.js";
import { mergeHints } from "./progress.js";
import { allProgress, note, packRecord, progress, unpackRecord } from "./record.js";
import { recorded, takeIn, takeInBets, takeInStored } from "./recorded.js";

/** @import { Document } from "../lab/documents.js" */
/** @import { Files } from "./backups.js" */
/** @import { Packed, Progress } from "./record.js" */
/** @typedef {Document & {history?: string[]}} Archived */
/** @typedef {{faultline_work: number, faultline_version: string, files: Archived[], progress: Record<string, Progress>, record?: Packed}} Archive */
/**
 * @callback Ask asks which of two versions to use, and resolves with true for the one from the file
 * @param {{title: string, body: string, mine: string, theirs: string}} question the last two label the answers
 * @returns {Promise<boolean>}
 */

const formatVersion = 1;

/**
 * Returns all work, including what is only in memory. It works when the storage is full.
 * @type {(store: Files) => Promise<Archive>}
 */
export const pack = async (store) => {
  await takeInStored(store);
  const files = (await store.all()).map(recorded),
    record = packRecord();
  markDownloaded(files);
  markRecordDownloaded(record);
  return {
    faultline_work: formatVersion,
    faultline_version: course.version,
    progress: allProgress(),
    record,
    files: files.map(({ path, type, format, content, last_modified }) => ({
      path,
      type,
      format,
      content,
      last_modified,
      history: historyOf(path),
    })),
  };
};

/** Returns the local date and time, for a file name. */
const timestamp = () =>
  new Date(Date.now() - new Date().getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 16)
    .replace("T", "-")
    .replace(":", "");

/** @type {(store: Files) => Promise<string>} Downloads all work, and returns a report for the student. */
export const saveWork = async (store) => {
  const name = `faultline-work-${timestamp()}.json`;
  download(name, { format: "json", content: await pack(store) });
  return `Your notebooks, bets, answers, points and hints are being downloaded as ${name}. On this site, Load My Work restores them in any browser.`;
};

/** @param {any} file */
const isValidFile = (file) =>
  typeof file?.path === "string" &&
  file.path.split("/").every((/** @type {string} */ part) => !["", ".", ".."].includes(part)) &&
  ["notebook", "file", "directory"].includes(file.type) &&
  !Number.isNaN(Date.parse(file.last_modified)) &&
  Array.isArray(file.history ?? []) &&
  (file.format === "json" || (["text", "base64"].includes(file.format) && typeof file.content === "string"));

/** @param {any} entry */
const isValidProgress = (entry) => entry?.share >= 0 && entry.share <= 1 && Number.isInteger(entry.hints);

/**
 * Returns the value as an archive, or throws an error that says why it is not one.
 * @type {(value: any, name: string) => Archive}
 */
const checked = (value, name) => {
  if (value?.cells) throw new Error(`${name} is a single notebook. Drag it into the lab's list of files instead.`);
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

/** @type {(file: Document) => string} Returns what a student can recognise a version by. */
const describe = (file) => {
  const time = new Date(file.last_modified).toLocaleString([], { dateStyle: "medium", timeStyle: "short" }),
    exercise = course.exercises.find(({ path }) => path === file.path),
    points = exercise && presentPoints(exercise, file);
  return `was last saved on ${time}${points === undefined ? "" : `, and has earned ${plural(points, "point")}`}`;
};

/**
 * Reports whether the version from the file should replace a different one. A version is later if the other
 * one is in its history. Times decide nothing, because running a cell also changes them.
 * @type {(here: Document, file: Archived, ask: Ask) => Promise<boolean>}
 */
const isPreferred = async (here, file, ask) => {
  const isLater = Boolean(file.history?.includes(fingerprint(here))),
    isEarlier = historyOf(here.path).includes(fingerprint(file));
  if (isLater !== isEarlier) return isLater;
  return ask({
    title: `Which version of ${baseName(file.path)} do you want to use?`,
    body: `This browser and the file have different work on it. This browser's version ${describe(here)}. The file's ${describe(file)}. The one that you do not choose is kept as a backup.`,
    mine: "Keep this browser's",
    theirs: "Use the file's",
  });
};

/**
 * Makes a backup of a blank notebook if it carries code that the version in its place lacks, and says so.
 * @type {(store: Files, blank: Document, winner: Document) => Promise<string | undefined>}
 */
const keepCarried = async (store, blank, winner) =>
  carriesMore(blank, winner)
    ? `A version of ${blank.path} with other code from the earlier parts is kept as ${await backUp(store, blank)}.`
    : undefined;

/**
 * Adds one file. Of two different versions, the later one gets the path and the other
 * becomes a backup. A blank notebook never wins, however new it is.
 * @type {(store: Files, file: Archived, ask: Ask) => Promise<{loaded?: boolean, remark?: string}>}
 */
const unpackFile = async (store, file, ask) => {
  const stored = await store.current(file.path),
    here = stored && recorded(stored);
  if (here && (here.type === "directory") !== (file.type === "directory")) {
    throw new Error(
      `Loading stopped, because ${file.path} is a folder in one place and a file in the other. Rename it in the lab, and load your work again.`,
    );
  }
  const isSame = Boolean(here && (file.type === "directory" || sameWriting(here, file)));
  let loaded = !isSame,
    remark;
  if (here && !isSame) {
    if (await isBlank(here)) {
      remark = await keepCarried(store, here, file);
    } else if (await isBlank(file)) {
      return { remark: await keepCarried(store, file, here) };
    } else if (!isBackup(file.path) && (await isPreferred(here, file, ask))) {
      remark = `${file.path} was replaced by the version from the file. The previous one is ${await backUp(store, here)}.`;
      addHistory(file.path, [fingerprint(here)]);
    } else {
      remark = `${file.path} was left as it is in this browser. The version from the file is ${await backUp(store, file)}.`;
      loaded = false;
    }
  }
  if (loaded) await store.put(file);
  addHistory(file.path, [...(file.history ?? []), fingerprint(file)]);
  return { loaded: loaded && file.type !== "directory", remark };
};

/** @type {(name: string, loaded: Progress) => void} */
const unpackProgress = (name, loaded) => {
  const here = progress({ name });
  note(
    { name },
    {
      share: Math.max(here.share, loaded.share),
      earned: { ...loaded.earned, ...here.earned },
      graded: here.graded ?? loaded.graded,
      ...mergeHints(here, loaded),
    },
  );
};

/**
 * Adds an archive to the work in this browser, and returns a report for the student.
 * @type {(store: Files, value: unknown, name: string, ask: Ask) => Promise<string>}
 */
export const loadWork = async (store, value, name, ask) => {
  const archive = checked(value, name);
  await store.saveOpen();
  await takeInStored(store);
  for (const [name, loaded] of Object.entries(archive.progress)) unpackProgress(name, loaded);
  unpackRecord(archive.record ?? {});
  markRecordDownloaded(archive.record ?? {});
  archive.files.forEach(archive.record ? takeInBets : takeIn);
  const results = [];
  for (const file of archive.files)
    results.push(await unpackFile(store, recorded({ ...file, path: inBackups(file.path) }), ask));
  const count = results.filter(({ loaded }) => loaded).length;
  const summary =
    count === 0
      ? "Loaded your bets, answers, points and hints. No notebook had to change."
      : `Loaded ${plural(count, "file")}, and your bets, answers, points and hints.`;
  return [summary, ...results.flatMap(({ remark }) => remark ?? [])].join("\n\n");
};
