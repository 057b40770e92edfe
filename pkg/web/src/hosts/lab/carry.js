// Keeps a notebook's copies of the project's earlier parts up to date. An earlier notebook that is
// open counts as it stands on the page, and any other as it is saved. Code is replaced only
// after a backup, unless the student has just edited it on the page.

import { Notification } from "@jupyterlab/apputils";
import { carriedKey, copyIn, loses, refreshed } from "../../components/exercise/carried.js";
import { messageOf } from "../../errors.js";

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

/** @param {NotebookPanel} notebook */
const copiesOf = ({ context }) =>
  [...context.model.cells].flatMap((cell) => {
    const copy = copyIn(cell.getMetadata(carriedKey));
    return copy ? [{ cell, copy, path: context.path.replace(/[^/:]*$/, () => copy.from) }] : [];
  });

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
  for (const { cell, copy, path } of read ? copiesOf(notebook) : []) {
    const shown = openAt(path)?.context.model.sharedModel.cells.map((earlier) => ({
      cell_type: earlier.cell_type,
      source: earlier.getSource(),
      metadata: earlier.getMetadata(),
    }));
    if (!shown && !read?.has(path)) continue;
    const fresh = refreshed(copy, shown ?? read?.get(path));
    const old = versionOf(path, copy),
      isSame = fresh.missing === copy.missing && fresh.kept === copy.kept && versionOf(path, fresh) === old;
    if (fresh.missing || fresh.kept) seen.delete(old);
    else seen.add(versionOf(path, fresh));
    if (isSame) continue;
    if (backedUp.has(old) || (shown && seen.has(old)) || !loses(copy, fresh)) cell.setMetadata(carriedKey, fresh);
    else waiting.push({ path, copy });
  }
  return waiting;
};

/**
 * Saves a copy's code beside the earlier notebook. It is a text, so that nothing takes it for a submission.
 * @type {(contents: JupyterFrontEnd["serviceManager"]["contents"], path: string, copy: Copy) => Promise<void>}
 */
const backUp = async (contents, path, copy) => {
  const backup = `${path.replace(/\.ipynb$/, "")}-backup-${new Date().toISOString().replace(/\D/g, "")}.txt`;
  try {
    await contents.save(backup, { type: "file", format: "text", content: copy.cells?.filter(Boolean).join("\n\n") });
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
