// Downloads files, and remembers which versions have left this browser or arrived in it. That history
// tells what has not been downloaded, and which of two versions is the later one.

import { hash } from "../../components/outdated/fingerprint.js";
import { html } from "../../dom.js";
import { decode, versionOf } from "../lab/documents.js";
import { isBlank } from "./course.js";
import { packRecord, read, store } from "./record.js";
import { root } from "./root.js";

/** @typedef {import("../lab/documents.js").Document} Document */

/** @param {string} path */
const keyOf = (path) => `faultline-history ${root.pathname} ${JSON.stringify(path)}`;

/** @param {Document} file */
export const fingerprint = (file) => hash(versionOf(file));

/** @type {(path: string) => string[]} Returns fingerprints. */
export const historyOf = (path) => read(keyOf(path))?.split(" ") ?? [];

/** @type {(path: string, fingerprints: string[]) => void} */
export const addHistory = (path, fingerprints) =>
  store(keyOf(path), [...new Set([...historyOf(path), ...fingerprints])].join(" "));

/**
 * Records that the student has these versions outside the browser.
 * @param {Document[]} files
 */
export const markDownloaded = (files) => files.forEach((file) => addHistory(file.path, [fingerprint(file)]));

const recordPath = ""; // no file has it

/** @param {import("./record.js").Packed} record is in a file outside the browser */
export const markRecordDownloaded = (record) => addHistory(recordPath, [hash(JSON.stringify(record))]);

/** Reports whether the browser has bets or answers that no saved file has. */
export const hasNewBets = () => {
  const record = packRecord();
  const isEmpty = Object.values(record).every((entries) => Object.keys(entries).length === 0);
  return !isEmpty && !historyOf(recordPath).includes(hash(JSON.stringify(record)));
};

/** @type {(name: string, file: Pick<Document, "format" | "content">) => void} */
export const download = (name, { format, content }) => {
  const data = format === "json" ? JSON.stringify(content, null, 1) : format === "base64" ? decode(content) : content;
  const href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  html("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 600_000); // the browser may first ask where to save it
};

/** @type {Map<string, {print: string, blank: boolean}>} by path; saves fetching the originals again */
const compared = new Map();

/**
 * Returns the number of stored files with writing that has not been downloaded.
 * @param {import("./store.js").Store} store
 */
export const countNotDownloaded = async (store) => {
  let count = 0;
  for (const path of await store.paths()) {
    const file = await store.current(path);
    if (!file || file.type === "directory") continue;
    const print = fingerprint(file);
    if (historyOf(path).includes(print)) continue;
    if (compared.get(path)?.print !== print) compared.set(path, { print, blank: await isBlank(file) });
    if (!compared.get(path)?.blank) count++;
  }
  return count;
};
