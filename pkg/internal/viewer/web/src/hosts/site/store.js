// The student's files: those in the browser's storage, and those open in this tab.
// Every write goes through here, so that a full storage or a second tab loses nothing.

import { backUpBeforeSave, inMemory, openContexts } from "../lab/conflicts.js";
import { backupFolder, backupPath, backupPrefix, baseName, inBackups, sameWriting } from "../lab/documents.js";
import { backUp } from "./backups.js";
import { notify } from "./notices.js";
import { removeOfflineCopies } from "./offline.js";
import { recorded, takeInBets, takeInStored } from "./recorded.js";
import { noteOrigin, trustOwnNotebooks } from "./trust.js";

/** @typedef {import("../lab/documents.js").Document} Document */

/** @typedef {import("@jupyterlab/docregistry").DocumentRegistry.Context} Context JupyterLab's handle on an open document */
/** @typedef {Partial<import("@jupyterlab/services").Contents.IModel>} Model */

/** @param {any} error */
const isQuotaError = (error) => /quota/i.test(`${error?.name} ${error?.message}`);

/** Dispatches "change" after each write, and "full" when writes begin to fail for lack of space. */
export class Store extends EventTarget {
  /** Whether the last write failed for lack of space. */
  full = false;
  #drive;
  #save;

  /**
   * @param {import("@jupyterlab/application").JupyterFrontEnd} app
   * @param {import("@jupyterlite/services").BrowserStorageDrive} drive
   */
  constructor(app, drive) {
    super();
    this.app = app;
    this.contents = app.serviceManager.contents;
    this.#drive = drive;
    const save = this.contents.save.bind(this.contents),
      createCheckpoint = drive.createCheckpoint.bind(drive);
    this.#save = (/** @type {string} */ path, /** @type {Model | undefined} */ model) =>
      this.#withRoom(() => save(path, model));
    this.contents.save = (path, model) =>
      this.#exclusively(path, async () => {
        await backUpBeforeSave(this, path, model);
        return this.#save(path, model);
      });
    trustOwnNotebooks(this.contents);
    const get = this.contents.get.bind(this.contents),
      isTakenIn = takeInStored(this).catch(reportError);
    this.contents.get = async (path, options) => {
      const [file] = await Promise.all([get(path, options), isTakenIn]);
      takeInBets(file);
      return recorded(file);
    };
    this.ready = isTakenIn.then(() => this.#gatherBackups()).catch(reportError);
    // Opening a notebook makes a checkpoint, and must work without one.
    drive.createCheckpoint = (path) =>
      createCheckpoint(path).catch((error) => {
        if (!isQuotaError(error)) throw error;
        return { id: "0", last_modified: new Date().toISOString() };
      });
    drive.fileChanged.connect(() => this.dispatchEvent(new Event("change")));
  }

  /**
   * Runs work while no other tab writes to the path. Browsers offer locks only over https.
   * @type {<T>(path: string, work: () => Promise<T>) => Promise<T>}
   */
  #exclusively = async (path, work) => (navigator.locks ? navigator.locks.request(`faultline ${path}`, work) : work());

  /**
   * Runs a write. If the storage is full, it gives up the offline copy and tries again.
   * @template T
   * @param {() => Promise<T>} write
   */
  async #withRoom(write) {
    for (let retries = 0; ; retries--) {
      try {
        const result = await write();
        this.#setFull(false);
        return result;
      } catch (cause) {
        if (!isQuotaError(cause)) throw cause;
        if (await removeOfflineCopies().catch(() => false)) {
          notify(
            "offline",
            "The browser's storage is full, so the offline copy of the course was removed to make room for your work. The site now needs a network connection.",
          );
          retries = 5; // the browser takes a moment to count the free space
        }
        if (retries <= 0) {
          this.#setFull(true);
          // With this name, JupyterLab does not open a dialog of its own at every autosave.
          throw Object.assign(
            new Error("The browser's storage is full. Choose File → Save All My Work, and then free some space.", {
              cause,
            }),
            { name: "ModalCancelError" },
          );
        }
        await new Promise((resolve) => setTimeout(resolve, 500));
      }
    }
  }

  /** @param {boolean} full */
  #setFull(full) {
    if (full === this.full) return;
    this.full = full;
    this.dispatchEvent(new Event(full ? "full" : "change"));
  }

  /** Moves the backups that earlier releases kept beside their notebooks. */
  async #gatherBackups() {
    for (const path of await this.paths()) {
      if (inBackups(path) === path || (await this.stored(inBackups(path)))) continue;
      if (!(await this.stored(backupFolder))) await this.#makeFolder(backupFolder);
      await this.contents.rename(path, inBackups(path));
    }
  }

  /** @param {string} path */
  #makeFolder(path) {
    return this.put({
      path,
      type: "directory",
      format: "json",
      content: null,
      last_modified: new Date().toISOString(),
    });
  }

  /** Returns JupyterLite's table of files, in IndexedDB. The brackets reach a protected member and keep its type. */
  #table() {
    return this.#drive["storage"];
  }

  /** Returns the open documents. */
  contexts() {
    return openContexts(this.app);
  }

  /** @param {string} path */
  contextOf(path) {
    return this.contexts().find((context) => context.path === path);
  }

  /** @param {string} path */
  show(path) {
    return this.app.commands.execute("docmanager:open", { path });
  }

  /**
   * Returns a file from the browser's storage, which has course notebooks only once they have been changed.
   * @param {string} path
   * @returns {Promise<Document | null>}
   */
  async stored(path) {
    return (await this.#table()).getItem(path);
  }

  /**
   * Returns the stored version of an open document, if that is not the one it was read from.
   * @param {Context | undefined} context
   */
  async changedElsewhere(context) {
    const stored = context && (await this.stored(context.path));
    return stored && stored.last_modified !== context?.contentsModel?.last_modified ? stored : undefined;
  }

  /**
   * Returns the latest version of a file, including changes that are not stored yet.
   * @param {string} path
   */
  async current(path) {
    const context = this.contextOf(path);
    return context?.model.dirty ? inMemory(context) : this.stored(path);
  }

  /** Returns the paths of all the student's files and folders, sorted. */
  async paths() {
    const unsaved = this.contexts()
      .filter(({ model }) => model.dirty)
      .map(({ path }) => path);
    return [...new Set([...(await (await this.#table()).keys()), ...unsaved])].sort();
  }

  /** Returns all files and folders. If two tabs disagree about a file and neither can be saved, one becomes a backup. */
  async all() {
    await this.saveOpen().catch(() => {}); // the storage may be full
    const files = [];
    for (const path of await this.paths()) {
      const file = await this.current(path),
        otherTabs = await this.changedElsewhere(this.contextOf(path));
      if (file) files.push(file);
      if (file && otherTabs && !sameWriting(file, otherTabs)) files.push({ ...otherTabs, path: backupPath(path) });
    }
    return files;
  }

  /** Saves an open document, or takes a newer version from the storage. @param {Context} context */
  async settle(context) {
    if (context.model.dirty || (await this.changedElsewhere(context))) await context.save();
  }

  async saveOpen() {
    for (const context of this.contexts()) await this.settle(context);
  }

  /**
   * Stores a file with its own modification time, creates its folders, and shows it if it is open.
   * @param {Document} file
   */
  async put({ path, type, format, content, last_modified }) {
    const folder = path.slice(0, Math.max(0, path.lastIndexOf("/")));
    if (folder && !(await this.contents.get(folder, { content: false }).catch(() => null)))
      await this.#makeFolder(folder);
    await this.#exclusively(path, async () => {
      noteOrigin(path);
      const saved = /** @type {Document} */ (
        await this.#save(path.replaceAll("%", "%25"), { name: baseName(path), type, format, content })
      ); // JupyterLite decodes the path
      await this.#withRoom(async () => (await this.#table()).setItem(path, { ...saved, last_modified }));
    });
    const context = this.contextOf(path);
    if (!context) return;
    await context.revert();
    context.model.dirty = false;
  }

  /** @param {Document} file */
  backUp(file) {
    return backUp(this, file);
  }

  /**
   * @param {string} subject what was kept, as the beginning of a sentence
   * @param {string} path the backup's
   */
  tellOfBackup(subject, path) {
    notify(backupPrefix(path), `${subject} is kept as ${path}.`, { "Open the backup": () => this.show(path) });
  }
}
