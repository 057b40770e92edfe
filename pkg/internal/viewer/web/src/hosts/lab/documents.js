// Compares and names the student's files, in the form of Jupyter's contents API.

import { carriedBy } from "../../components/exercise/carried.js";
import { recognise } from "../../components/exercise/recognise.js";

/** @import { Contents } from "@jupyterlab/services" */

/**
 * @typedef {object} Document
 * @property {string} path
 * @property {string} type "notebook", "file" or "directory"
 * @property {import("@jupyterlab/services").Contents.FileFormat} format
 * @property {any} content
 * @property {string} last_modified
 */

/** @typedef {Pick<Document, "path" | "format" | "content">} Body */

/** @param {string} base64 */
export const decode = (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

/**
 * Returns the value of a JSON file, or undefined for any other file.
 * @param {Body} file
 * @returns {Content | undefined}
 */
export const jsonOf = ({ format, content }) => {
  try {
    return format === "json"
      ? content
      : JSON.parse(format === "text" ? content : new TextDecoder().decode(decode(content)));
  } catch {
    return undefined;
  }
};

/** @param {Body} file */
export const notebookOf = (file) => {
  const value = /\.ipynb$/i.test(file.path) ? jsonOf(file) : undefined;
  return Array.isArray(value?.cells) && value.cells.every(Boolean) ? value : undefined;
};

/** @param {Content} cell */
export const sourceOf = (cell) => [cell.source].flat().join("");

/**
 * Returns what a student has written in a file, as a string to compare. A notebook's
 * outputs are left out, because running it produces them again, and so are its bets, which are merged.
 * @param {Body} file
 */
export const writingOf = (file) =>
  JSON.stringify(
    notebookOf(file)?.cells.map((/** @type {Content} */ cell) => [
      cell.cell_type,
      sourceOf(cell),
      cell.metadata?.faultline_guess,
      Object.entries(cell.attachments ?? {}),
    ]) ?? file.content,
  );

/** @param {Body} file */
const copiesIn = (file) => carriedBy(notebookOf(file)?.cells ?? []).map(({ cells }) => JSON.stringify(cells));

/**
 * Reports whether a file carries code from an earlier part of the project that another file lacks.
 * @type {(file: Body, other: Body) => boolean}
 */
export const carriesMore = (file, other) => copiesIn(file).some((copy) => !copiesIn(other).includes(copy));

/** @type {(file: Body) => string} Returns the writing and the carried code, as a string to compare. */
export const versionOf = (file) => writingOf(file) + [...new Set(copiesIn(file))].sort();

/** @type {(a: Body, b: Body) => boolean} */
export const sameWriting = (a, b) => versionOf(a) === versionOf(b);

/** @param {string} path */
export const baseName = (path) => path.slice(path.lastIndexOf("/") + 1);

/** A backup beside its notebook would count as a lesson or a submission. */
export const backupFolder = "backups";

const backupMark = /-backup-\d{17}(?=(\.[^./]+)?$)/;

/** @param {string} path */
export const isBackup = (path) => backupMark.test(path);

/** @type {(path: string) => string} Returns a path without the mark of a backup. */
export const originalPath = (path) => path.replace(backupMark, "");

/** @type {(path: string) => string} Returns where a file belongs. Earlier releases kept a backup beside its notebook. */
export const inBackups = (path) => (isBackup(path) ? `${backupFolder}/${baseName(path)}` : path);

/**
 * Returns what the paths of all backups of a file begin with.
 * @param {string} path
 */
export const backupPrefix = (path) =>
  `${backupFolder}/${baseName(originalPath(path)).replace(/(\.[^.]+)?$/, "-backup-")}`;

/** @param {string} path */
export const backupPath = (path, time = Date.now()) =>
  backupPrefix(path) + new Date(time).toISOString().replace(/\D/g, "") + (/\.[^./]+$/.exec(path)?.[0] ?? "");

/**
 * Returns the name or the number of the exercise that a notebook is, or "".
 * @type {(notebook: Content, path: string) => string}
 */
export const exerciseIn = (notebook, path) =>
  notebook.metadata?.faultline?.exercise ?? recognise(notebook.cells.map(sourceOf), path);

/**
 * Saves a file's content among the backups, and returns its path there.
 * @type {(contents: Contents.IManager, path: string, file: Partial<Contents.IModel>) => Promise<string>}
 */
export const saveBackup = async (contents, path, file) => {
  const backup = backupPath(path);
  await contents.save(backupFolder, { type: "directory" });
  await contents.save(backup, file);
  return backup;
};
