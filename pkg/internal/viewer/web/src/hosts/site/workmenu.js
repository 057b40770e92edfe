// The File menu's commands Save All My Work, Load My Work and Download.

import { html } from "../../dom.js";
import { contextIn, inMemory } from "../lab/conflicts.js";
import { baseName, jsonOf } from "../lab/documents.js";
import { checked, pack, unpack } from "./archive.js";
import { download, markDownloaded } from "./downloads.js";
import { attempt, dismiss, notify } from "./notices.js";
import { WorkStatus } from "./workstatus.js";

/** @typedef {import("./store.js").Store} Store */

/**
 * @typedef {object} Menus
 * @property {import("@jupyterlab/mainmenu").IMainMenu} menu
 * @property {import("@jupyterlab/apputils").ICommandPalette} palette
 * @property {import("@jupyterlab/filebrowser").IFileBrowserFactory} browsers the lists of files
 */

/** Returns the local date and time, for a file name. */
const timestamp = () =>
  new Date(Date.now() - new Date().getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 16)
    .replace("T", "-")
    .replace(":", "");

/** @param {(files: File[]) => Promise<void>} use */
const chooseFiles = (use) => {
  document.querySelector(".faultline-chooser")?.remove();
  const input = html("input", { type: "file", hidden: true, multiple: true, class: "faultline-chooser" });
  input.addEventListener("change", () => attempt(() => use([...(input.files ?? [])])));
  document.body.append(input);
  input.click();
};

/**
 * Replaces JupyterLite's two Download commands, which depend on a successful save.
 * @type {(store: Store, browsers: Menus["browsers"], done: () => void) => void}
 */
const downloadFromMemory = (store, browsers, done) => {
  const { commands, shell } = store.app,
    execute = commands.execute.bind(commands);
  /** @type {(name: string, file: import("../lab/documents.js").Document) => void} */
  const give = (name, file) => {
    download(name, file);
    markDownloaded([file]);
    done();
  };
  /** @type {Record<string, () => Promise<void>>} */
  const replacements = {
    "docmanager:download": async () => {
      const context = contextIn(shell.currentWidget);
      if (context) give(context.path.replaceAll("/", "_"), inMemory(context));
    },
    "filebrowser:download": async () => {
      for (const { path, type } of [...(browsers.tracker.currentWidget?.selectedItems() ?? [])]) {
        if (type !== "directory")
          give(
            baseName(path),
            (await store.current(path)) ?? /** @type {any} */ (await store.contents.get(path, { content: true })),
          );
      }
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
    const archive = await pack(store),
      name = `faultline-work-${timestamp()}.json`;
    download(name, { format: "json", content: archive });
    markDownloaded(archive.files);
    status.update();
    notify(
      "work",
      `Your notebooks, points and hints are being downloaded as ${name}. File → Load My Work restores them in any browser.`,
    );
  };
  /** @type {(value: unknown, name: string) => Promise<void>} */
  const load = async (value, name) => {
    dismiss("error");
    const archive = checked(value, name),
      report = await unpack(store, archive);
    markDownloaded(archive.files);
    status.update();
    notify("loaded", report);
  };
  const choose = () =>
    chooseFiles(async (files) => {
      for (const file of files) {
        const content = await file.text(),
          value = jsonOf({ path: file.name, format: "text", content });
        if (value?.cells) throw new Error(`${file.name} is a single notebook. Drag it into the list of files instead.`);
        await load(value, file.name);
      }
    });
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
