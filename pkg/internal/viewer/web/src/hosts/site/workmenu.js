// The File menu's commands Save All My Work, Load My Work and Download.

import { Dialog, showDialog } from "@jupyterlab/apputils";
import { contextIn, inMemory } from "../lab/conflicts.js";
import { baseName, jsonOf } from "../lab/documents.js";
import { loadWork, saveWork } from "./archive.js";
import { chooseFiles } from "./chooser.js";
import { download, markDownloaded } from "./downloads.js";
import { attempt, dismiss, notify } from "./notices.js";
import { recorded } from "./recorded.js";
import { WorkStatus } from "./workstatus.js";

/** @typedef {import("./store.js").Store} Store */

/**
 * @typedef {object} Menus
 * @property {import("@jupyterlab/mainmenu").IMainMenu} menu
 * @property {import("@jupyterlab/apputils").ICommandPalette} palette
 * @property {import("@jupyterlab/filebrowser").IFileBrowserFactory} browsers the lists of files
 */

/** @type {import("./archive.js").Ask} */
const ask = async ({ title, body, mine, theirs }) => {
  const buttons = [Dialog.cancelButton({ label: theirs }), Dialog.okButton({ label: mine })];
  return (await showDialog({ title, body, buttons })).button.label === theirs;
};

/**
 * Replaces JupyterLite's two Download commands, which depend on a successful save.
 * @type {(store: Store, browsers: Menus["browsers"], done: () => void) => void}
 */
const downloadFromMemory = (store, browsers, done) => {
  const { commands, shell } = store.app,
    execute = commands.execute.bind(commands);
  /** @type {(path: string) => Promise<void>} */
  const give = async (path) => {
    const context = store.contextOf(path);
    try {
      if (context) await store.settle(context);
    } catch (error) {
      // The student has seen that another tab has other text, and has not chosen between them.
      if (Object(error).name === "ModalCancelError" && !store.full) return;
    }
    const file = context
      ? inMemory(context)
      : ((await store.stored(path)) ?? /** @type {any} */ (await store.contents.get(path, { content: true })));
    download(baseName(path), recorded(file));
    markDownloaded([recorded(file)]);
    done();
  };
  /** @type {Record<string, () => Promise<void>>} */
  const replacements = {
    "docmanager:download": async () => {
      const context = contextIn(shell.currentWidget);
      if (context) await give(context.path);
    },
    "filebrowser:download": async () => {
      for (const { path, type } of [...(browsers.tracker.currentWidget?.selectedItems() ?? [])])
        if (type !== "directory") await give(path);
    },
  };
  commands.execute = (id, args) => (Object.hasOwn(replacements, id) ? attempt(replacements[id]) : execute(id, args));
};

/**
 * Adds the commands. Returns the status bar item, and the function that loads a parsed archive.
 * @param {Store} store
 * @param {Menus} menus
 */
export const addWorkCommands = (store, { menu, palette, browsers }) => {
  const save = async () => {
    notify("work", await saveWork(store));
    status.update();
  };
  /** @type {(value: unknown, name: string) => Promise<void>} */
  const load = async (value, name) => {
    dismiss("error");
    notify("loaded", await loadWork(store, value, name, ask));
    status.update();
  };
  /** @param {File[]} files */
  const loadAll = async (files) => {
    for (const file of files)
      await load(jsonOf({ path: file.name, format: "text", content: await file.text() }), file.name);
  };
  const choose = () => chooseFiles((files) => attempt(() => loadAll(files)));
  const status = new WorkStatus(store, { "Save all my work": save }, { "Load my work": choose });

  const items = [
    { command: "faultline:save-work", label: "Save All My Work", act: save },
    { command: "faultline:load-work", label: "Load My Work…", act: choose },
  ];
  for (const { command, label, act } of items) {
    store.app.commands.addCommand(command, { label, execute: () => attempt(act) });
    palette.addItem({ command, category: "My Work" });
  }
  menu.fileMenu.addGroup(
    items.map(({ command }) => ({ command })),
    4,
  );
  downloadFromMemory(store, browsers, () => status.update());
  return { status: status.node, load };
};
