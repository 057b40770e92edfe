// Opens the files that a link names, as in lab/index.html?path=exercises/04b-lamport-clock.ipynb.
// With &cell=ID, the notebook opens at that cell.

import { NotebookPanel } from "@jupyterlab/notebook";
import { cellWithID, goToCell } from "../lab/scroll.js";
import { isPublished, manifest } from "./course.js";
import { notify } from "./notices.js";
import { newerVersion, switchTo } from "./updates.js";

const linkedCell = new URL(location.href).searchParams.get("cell");

/**
 * Switches to a newer version of the site if only that one has a path.
 * @param {string[]} paths
 */
const updateFor = async (paths) => {
  const unknown = paths.filter((path) => !isPublished(path));
  const latest = unknown.length > 0 ? await newerVersion() : undefined;
  if (!latest || !unknown.some((path) => isPublished(path, latest))) return;
  const key = "faultline switch",
    step = `${manifest.version} ${latest.version}`;
  if (sessionStorage.getItem(key) === step) return; // it did not help last time, and must not become a loop
  sessionStorage.setItem(key, step);
  await switchTo(latest);
  await new Promise(() => {}); // the page is being replaced
};

/** Returns the paths in the page's address, and removes them so that JupyterLite does not open them too early. */
export const takeLinks = async () => {
  const address = new URL(location.href);
  const paths = address.searchParams
    .getAll("path")
    .filter(Boolean)
    .map((path) => path.replace(/%2F/gi, "/").replace(/^\.?\/+/, "")); // some platforms encode a link twice
  await updateFor(paths).catch(reportError);
  address.searchParams.delete("path");
  address.searchParams.delete("cell");
  history.replaceState(history.state, "", address);
  return paths;
};

/** @type {(panel: NotebookPanel, id: string) => Promise<void>} */
const showLinkedCell = async (panel, id) => {
  const cell = await cellWithID(panel, id);
  if (!cell) return notify("link", "Your copy of this notebook does not have the cell that the link names.");
  cell.inputHidden = false;
  await goToCell(panel.content, cell);
};

/** @type {(store: import("./store.js").Store, path: string) => Promise<void>} */
const openLink = async (store, path) => {
  const file = /** @type {Content | null} */ (await store.contents.get(path, { content: false }).catch(() => null));
  if (!file)
    return notify(
      "link",
      `The link names ${path}, but this site has no such file. Check the link and the network, or ask your instructor whether it has been published.`,
    );
  const opened = file.type !== "directory" && (await store.show(path));
  await store.app.commands.execute("filebrowser:go-to-path", { path, dontShowBrowser: true });
  if (linkedCell && opened instanceof NotebookPanel) await showLinkedCell(opened, linkedCell);
};

/**
 * Opens the linked files, or the home page if there is neither a link nor an open document.
 * @type {(store: import("./store.js").Store, paths: string[]) => Promise<void>}
 */
export const openLinked = async (store, paths) => {
  for (const path of paths) await openLink(store, path);
  if (paths.length === 0 && ![...store.app.shell.widgets("main")].some((widget) => "context" in widget))
    await store.app.commands.execute("faultline:home", {});
};
