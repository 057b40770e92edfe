// Decides which notebooks may run the scripts in their outputs. A cell's metadata can claim to be
// trusted, and JupyterLite has no signatures to check that. The claim counts only in a file that a
// notebook in this browser has saved, so it does not matter by which route any other file has arrived.

import { root } from "./root.js";

/** @import { Contents } from "@jupyterlab/services" */

/** @param {string} path */
const keyOf = (path) => `faultline-saved ${new URL(root).pathname} ${path}`;

/**
 * Records when this browser saved a notebook. Without a time, it records that the file came from elsewhere.
 * @type {(path: string, lastModified?: string) => void}
 */
export const noteOrigin = (path, lastModified) => {
  try {
    localStorage.removeItem(keyOf(path));
    if (lastModified) localStorage.setItem(keyOf(path), lastModified);
  } catch {
    // Without room for the record, the notebook is not trusted.
  }
};

/** @param {Contents.IModel} file */
const wasSavedHere = ({ path, last_modified }) => {
  try {
    return Boolean(last_modified) && localStorage.getItem(keyOf(path)) === last_modified;
  } catch {
    return false;
  }
};

/**
 * Returns a notebook, as a value or as JSON, without its claims to be trusted.
 * @type {(content: any) => any}
 */
const distrusted = (content) => {
  if (typeof content === "string") return JSON.stringify(distrusted(JSON.parse(content)));
  const copy = structuredClone(content);
  for (const cell of Object.values(copy?.cells ?? {})) delete cell?.metadata?.trusted;
  return copy;
};

/**
 * Applies the rule to all notebooks that JupyterLab opens and saves.
 * @param {Contents.IManager} contents
 */
export const trustOwnNotebooks = (contents) => {
  const get = contents.get.bind(contents),
    save = contents.save.bind(contents);
  contents.get = async (path, options) => {
    const file = await get(path, options);
    const asNotebook = (options?.type ?? file.type) === "notebook";
    return asNotebook && file.content && !wasSavedHere(file) ? { ...file, content: distrusted(file.content) } : file;
  };
  contents.save = async (path, model) => {
    const saved = await save(path, model);
    noteOrigin(saved.path, model?.type === "notebook" ? saved.last_modified : undefined);
    return saved;
  };
};
