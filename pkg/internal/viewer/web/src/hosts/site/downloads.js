// Downloads files, and remembers what was downloaded so that the page can say what was not.

import { html } from "../../dom.js";
import { decode, writingOf } from "../lab/documents.js";
import { isBlank } from "./course.js";
import { root } from "./root.js";

/** @typedef {import("../lab/documents.js").Document} Document */

const key = `faultline-downloaded ${root.pathname}`;

/**
 * Returns the FNV-1a hash of what is written in a file. (crypto.subtle needs https.)
 * @param {Document} file
 */
const fingerprint = (file) => {
  const text = writingOf(file);
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
};

/** @returns {Record<string, number>} fingerprints by path */
const downloaded = () => JSON.parse(localStorage.getItem(key) ?? "{}");

/**
 * Records that the student has these versions outside the browser.
 * @param {Document[]} files
 */
export const markDownloaded = (files) => {
  try {
    localStorage.setItem(
      key,
      JSON.stringify({ ...downloaded(), ...Object.fromEntries(files.map((file) => [file.path, fingerprint(file)])) }),
    );
  } catch {
    // With a full storage, the files keep counting as not downloaded.
  }
};

/** @type {(name: string, file: Pick<Document, "format" | "content">) => void} */
export const download = (name, { format, content }) => {
  const data = format === "json" ? JSON.stringify(content, null, 1) : format === "base64" ? decode(content) : content;
  const href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  html("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 600_000); // the browser may first ask where to save it
};

/** @type {Map<string, {print: number, blank: boolean}>} by path; saves fetching the originals again */
const compared = new Map();

/**
 * Returns the number of stored files with writing that has not been downloaded.
 * @param {import("./store.js").Store} store
 */
export const countNotDownloaded = async (store) => {
  const known = downloaded();
  let count = 0;
  for (const path of await store.paths()) {
    const file = await store.current(path);
    if (!file || file.type === "directory") continue;
    const print = fingerprint(file);
    if (print === known[path]) continue;
    if (compared.get(path)?.print !== print) compared.set(path, { print, blank: await isBlank(file) });
    if (!compared.get(path)?.blank) count++;
  }
  return count;
};
