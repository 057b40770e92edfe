// Keeps a notebook's copies of the project's earlier parts up to date. An earlier notebook that is
// open counts as it stands on the page, and any other as it is saved. Code is replaced only
// after a backup, unless the student has just edited it on the page.

import { Notification } from "@jupyterlab/apputils";
import { carriedKey, copyIn, loses, lostParts, refreshed } from "../../components/exercise/carried.js";
import { messageOf } from "../../errors.js";
import { saveBackup } from "./documents.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { Copy } from "../../components/exercise/carried.js" */
/** @import { StoredCell } from "../../components/exercise/judged.js" */

/** @type {Map<NotebookPanel, Map<string, StoredCell[] | undefined>>} the open notebooks, each with the files that it has read */
const files = new Map();

/** @type {Set<string>} the versions that an earlier notebook has had since the page was loaded */
const seen = new Set();

/** @type {Set<string>} the versions that have a backup */
const backedUp = new Set();

/** @type {(path: string, copy: Copy) => string} */
const versionOf = (path, { cells }) => JSON.stringify([path, cells]);

/** @type {WeakMap<NotebookPanel, Map<string, Copy>>} the latest copies, which merging or deleting a cell may remove */
const remembered = new WeakMap();

/**
 * Returns the copies that a notebook has or has lost, each with the cell that stores it.
 * @param {NotebookPanel} notebook
 */
const copiesOf = (notebook) => {
  const { model, path } = notebook.context;
  const cells = [...model.cells].map((cell) => ({
    cell,
    code: cell.type === "code" ? cell.sharedModel.getSource() : "",
    copy: copyIn(cell.getMetadata(carriedKey)),
  }));
  const held = cells.flatMap(({ cell, copy }) => (copy ? [{ cell, copy, isLost: false }] : []));
  const lost = lostParts(cells).map(({ from, at }) => ({
    cell: cells[at].cell,
    copy: /** @type {Copy} */ ({ from }),
    isLost: true,
  }));
  return [...held, ...lost].map((entry) => ({ ...entry, path: path.replace(/[^/:]*$/, () => entry.copy.from) }));
};

/**
 * Puts back the copies that have vanished while the notebook was open, and remembers the others.
 * @param {NotebookPanel} notebook
 */
const keepCopies = (notebook) => {
  const latest = remembered.get(notebook);
  for (const { cell, copy, isLost } of copiesOf(notebook)) {
    if (!isLost) latest?.set(copy.from, copy);
    else if (latest?.has(copy.from)) cell.setMetadata(carriedKey, latest.get(copy.from));
  }
};

/** @param {string} path */
const openAt = (path) => [...files.keys()].find(({ context }) => context.isReady && context.path === path);

/**
 * Returns the open notebooks whose code this one uses.
 * @param {NotebookPanel} notebook
 */
export const openParts = (notebook) => copiesOf(notebook).flatMap(({ path }) => openAt(path) ?? []);

/**
 * Updates the copies from the open notebooks, and from the files as they were last read.
 * Returns those that cannot be updated until they have a backup.
 * @param {NotebookPanel} notebook
 */
export const updateCopies = (notebook) => {
  const read = files.get(notebook),
    waiting = [];
  if (!read) return [];
  keepCopies(notebook);
  for (const { cell, copy, path, isLost } of copiesOf(notebook)) {
    const shown = openAt(path)?.context.model.sharedModel.cells.map((earlier) => ({
      cell_type: earlier.cell_type,
      source: earlier.getSource(),
    }));
    if (!shown && !read.has(path)) continue;
    const fresh = refreshed(copy, shown ?? read.get(path));
    const old = versionOf(path, copy),
      isSame = fresh.missing === copy.missing && fresh.kept === copy.kept && versionOf(path, fresh) === old;
    if (fresh.missing || fresh.kept) seen.delete(old);
    else seen.add(versionOf(path, fresh));
    if (isSame || (isLost && !fresh.cells)) continue;
    if (backedUp.has(old) || (shown && seen.has(old)) || !loses(copy, fresh)) cell.setMetadata(carriedKey, fresh);
    else waiting.push({ path, copy });
  }
  keepCopies(notebook);
  return waiting;
};

/**
 * Saves a copy's code as a text among the backups.
 * @type {(contents: JupyterFrontEnd["serviceManager"]["contents"], path: string, copy: Copy) => Promise<void>}
 */
const backUp = async (contents, path, copy) => {
  const content = copy.cells?.filter(Boolean).join("\n\n");
  let backup;
  try {
    backup = await saveBackup(contents, path.replace(/\.ipynb$/, ".txt"), { type: "file", format: "text", content });
  } catch (cause) {
    const problem = `The code of ${copy.from} was not copied, because no backup can be saved: ${messageOf(cause)}`;
    Notification.error(problem, { autoClose: 10_000 });
    throw new Error(problem, { cause });
  }
  backedUp.add(versionOf(path, copy));
  Notification.info(`${copy.from} has changed. Its previous code is kept as ${backup}.`, { autoClose: 10_000 });
};

/** Several events may ask for the same backup at the same time. */
let turn = Promise.resolve();

/**
 * Reads the earlier notebooks' files again, and updates the copies.
 * @type {(app: JupyterFrontEnd, notebook: NotebookPanel) => Promise<void>}
 */
export const readParts = async ({ serviceManager: { contents } }, notebook) => {
  if (notebook.isDisposed || !notebook.context.isReady) return;
  for (const { path } of copiesOf(notebook)) {
    const file = await contents.get(path, { content: true, type: "notebook", format: "json" }).catch(() => undefined);
    files.get(notebook)?.set(path, file?.content?.cells);
  }
  const replace = async () => {
    for (const { path, copy } of updateCopies(notebook)) await backUp(contents, path, copy);
    updateCopies(notebook);
  };
  turn = turn.then(replace, replace);
  await turn;
};

/** @type {(app: JupyterFrontEnd, notebook: NotebookPanel) => void} */
export const carryParts = (app, notebook) => {
  const read = () => void readParts(app, notebook).catch(reportError);
  files.set(notebook, new Map());
  remembered.set(notebook, new Map());
  window.addEventListener("focus", read); // another program may have changed a file
  notebook.disposed.connect(() => {
    files.delete(notebook);
    window.removeEventListener("focus", read);
  });
  app.shell.currentChanged?.connect(() => app.shell.currentWidget === notebook && read(), notebook);
  app.serviceManager.contents.fileChanged.connect((_, { oldValue, newValue }) => {
    if (copiesOf(notebook).some(({ path }) => path === oldValue?.path || path === newValue?.path)) read();
  }, notebook);
  notebook.context.saveState.connect((_, state) => state === "started" && updateCopies(notebook), notebook);
  notebook.context.ready.then(read);
};
