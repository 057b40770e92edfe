// Keeps a notebook's copies of the project's earlier parts up to date. An earlier notebook that is
// open counts as it stands on the page, and any other as it is saved.

import { carriedKey, copyIn, refreshed } from "../../components/exercise/carried.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { StoredCell } from "../../components/exercise/judged.js" */

/** @type {Map<NotebookPanel, Map<string, StoredCell[] | undefined>>} the open notebooks, each with the files that it has read */
const files = new Map();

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
 * @param {NotebookPanel} notebook
 */
export const updateCopies = (notebook) => {
  const read = files.get(notebook);
  for (const { cell, copy, path } of read ? copiesOf(notebook) : []) {
    const shown = openAt(path)?.context.model.sharedModel.cells.map((earlier) => ({
      cell_type: earlier.cell_type,
      source: earlier.getSource(),
      metadata: earlier.getMetadata(),
    }));
    if (!shown && !read?.has(path)) continue;
    const fresh = refreshed(copy, shown ?? read?.get(path));
    const isSame = fresh.missing === copy.missing && JSON.stringify(fresh.cells) === JSON.stringify(copy.cells);
    if (!isSame) cell.setMetadata(carriedKey, fresh);
  }
};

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
  updateCopies(notebook);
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
