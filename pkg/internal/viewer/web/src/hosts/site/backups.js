// The backups of the web version, which lie in the same folder as those of an installed lab.

import { backupFolder, backupPath, backupPrefix, sameWriting } from "../lab/documents.js";

/** @import { Document } from "../lab/documents.js" */

/**
 * @typedef {object} Files the student's files in this browser, as the lab or a plain page reaches them
 * @property {() => Promise<string[]>} paths
 * @property {(path: string) => Promise<Document | null>} current
 * @property {() => Promise<Document[]>} all returns every file and folder
 * @property {(file: Document) => Promise<void>} put stores a file with its own modification time
 * @property {() => Promise<void>} saveOpen
 */

/**
 * Keeps a version of a file, unless a backup has it already. Returns the backup's path.
 * @type {(files: Files, file: Document) => Promise<string>}
 */
export const backUp = async (files, file) => {
  const paths = await files.paths();
  for (const path of paths.filter((path) => path.startsWith(backupPrefix(file.path)))) {
    const backup = await files.current(path);
    if (backup && sameWriting(backup, file)) return path;
  }
  if (!paths.includes(backupFolder))
    await files.put({ ...file, path: backupFolder, type: "directory", format: "json", content: null });
  let time = Date.now();
  while (paths.includes(backupPath(file.path, time))) time++;
  const path = backupPath(file.path, time);
  await files.put({ ...file, path });
  return path;
};
