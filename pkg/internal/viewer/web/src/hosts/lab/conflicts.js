// Protects an open document whose file is changed elsewhere, such as in another tab. The side on which the text
// has changed wins, and bets are merged. If both have changed, JupyterLab asks, and the other one becomes a backup.

import { DocumentWidget } from "@jupyterlab/docregistry";
import { NotebookModel } from "@jupyterlab/notebook";
import { takeBets } from "./bets.js";
import { notebookOf, sameWriting, versionOf } from "./documents.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { Document } from "./documents.js" */
/** @typedef {import("@jupyterlab/docregistry").DocumentRegistry.Context} Context */

/**
 * @typedef {object} Files the disk in the lab, and the browser's storage in the web version
 * @property {JupyterFrontEnd} app
 * @property {(context: Context) => Promise<Document | undefined>} changedElsewhere returns the file if it has changed
 * @property {(file: Document) => Promise<string>} backUp returns the backup's path
 * @property {(subject: string, path: string) => void} tellOfBackup
 */

/** @type {(widget: import("@lumino/widgets").Widget | null) => Context | undefined} */
export const contextIn = (widget) => (widget instanceof DocumentWidget ? widget.context : undefined);

/** @param {JupyterFrontEnd} app */
export const openContexts = (app) => {
  const all = [...app.shell.widgets("main")].map(contextIn);
  return [...new Set(all)].filter((context) => context !== undefined).filter((context) => context.isReady);
};

/**
 * Returns an open document as it is in memory.
 * @param {Context} context
 * @returns {Document}
 */
export const inMemory = ({ path, model, contentsModel }) => ({
  path,
  last_modified: (!model.dirty && contentsModel?.last_modified) || new Date().toISOString(),
  ...(model instanceof NotebookModel
    ? { type: "notebook", format: "json", content: model.toJSON() }
    : { type: "file", format: contentsModel?.format === "base64" ? "base64" : "text", content: model.toString() }),
});

/** @type {(app: JupyterFrontEnd, opened: (context: Context) => void) => void} */
export const forEachDocument = (app, opened) => {
  /** @type {WeakSet<object>} several views can share a context */
  const seen = new WeakSet();
  for (const factory of ["Notebook", "Editor"]) {
    app.docRegistry.addWidgetExtension(factory, {
      createNew: (_, context) => {
        if (!seen.has(context)) opened(context);
        seen.add(context);
      },
    });
  }
};

/** @type {(files: Files, path: string, next: Partial<Document> | undefined) => Promise<void>} */
export const backUpBeforeSave = async (files, path, next) => {
  const context = openContexts(files.app).find((context) => context.path === path);
  const stored = context && (await files.changedElsewhere(context));
  if (!stored || sameWriting(stored, /** @type {Document} */ ({ ...next, path }))) return;
  files.tellOfBackup("The version that was saved elsewhere", await files.backUp(stored));
};

/** @type {WeakMap<Context, string>} the version that a document had when it was last read or saved */
const bases = new WeakMap();

/** @param {Context} context */
const shownVersion = (context) => versionOf(inMemory(context));

/** @type {(context: Context) => boolean} Running a cell or placing a bet is no edit. */
const isEdited = (context) => shownVersion(context) !== bases.get(context);

/** @type {(context: Context, other: Document) => void} */
const takeBetsOf = ({ model }, other) => {
  if (model instanceof NotebookModel) takeBets(model, notebookOf(other)?.cells ?? []);
};

/** @type {(files: Files, context: Context) => void} */
const keepWorkOnRevert = (files, context) => {
  const revert = context.revert.bind(context);
  context.revert = async () => {
    const stored = isEdited(context) && (await files.changedElsewhere(context));
    if (stored && !sameWriting(stored, inMemory(context))) {
      files.tellOfBackup("What you had written in this tab", await files.backUp(inMemory(context)));
    }
    const before = inMemory(context);
    await revert();
    bases.set(context, shownVersion(context));
    takeBetsOf(context, before);
  };
};

/**
 * Takes in what has changed elsewhere, as far as that needs no question. It reports whether it has reloaded the document.
 * @type {(files: Files, context: Context) => Promise<boolean>}
 */
const catchUp = async (files, context) => {
  const stored = context.isReady && (await files.changedElsewhere(context));
  if (!stored || (context.model instanceof NotebookModel && !notebookOf(stored))) return false;
  const theirs = versionOf(stored),
    isEditedElsewhere = theirs !== bases.get(context);
  if (!isEdited(context) && (isEditedElsewhere || !context.model.dirty)) {
    await context.revert();
    return true;
  }
  takeBetsOf(context, stored);
  if (!isEditedElsewhere || theirs === shownVersion(context)) {
    // JupyterLab asks before a save if the file's time or hash is not the one that it knows.
    const { last_modified, hash } = /** @type {Content} */ (stored);
    Object.assign(context, { _contentsModel: { ...context.contentsModel, last_modified, hash } });
    bases.set(context, theirs);
  }
  return false;
};

/**
 * Catches up on focus and before each save, and makes these take turns. A save during another save would report a
 * conflict, and one during a reload would replace the newer file with the old text, without a question.
 * @param {Files} files
 */
export const protectDocuments = (files) =>
  forEachDocument(files.app, (context) => {
    /** @type {Promise<unknown>} */
    let last = Promise.resolve();
    /** @type {<T>(work: () => Promise<T>) => () => Promise<T>} */
    const inTurn = (work) => () => (last = last.then(work, work));
    const save = context.save.bind(context);
    context.save = inTurn(async () => {
      if ((await catchUp(files, context)) && !context.model.dirty) return;
      const base = bases.get(context),
        saved = shownVersion(context);
      await save();
      if (bases.get(context) === base) bases.set(context, saved); // unless the student has chosen to reload
    });
    const reload = inTurn(() => catchUp(files, context));
    addEventListener("focus", reload);
    context.disposed.connect(() => removeEventListener("focus", reload));
    context.ready.then(() => bases.set(context, shownVersion(context)));
    keepWorkOnRevert(files, context);
  });
