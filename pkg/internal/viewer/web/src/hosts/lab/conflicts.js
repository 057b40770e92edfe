// Protects an open document whose file is changed elsewhere, such as in another tab. An unedited document
// is reloaded. Otherwise JupyterLab asks which version to keep, and the other one becomes a backup.

import { DocumentWidget } from "@jupyterlab/docregistry";
import { NotebookModel } from "@jupyterlab/notebook";
import { sameWriting } from "./documents.js";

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

/** @type {(files: Files, context: Context) => void} */
const backUpBeforeRevert = (files, context) => {
  const revert = context.revert.bind(context);
  context.revert = async () => {
    const stored = context.model.dirty && (await files.changedElsewhere(context));
    if (stored && !sameWriting(stored, inMemory(context))) {
      files.tellOfBackup("What you had written in this tab", await files.backUp(inMemory(context)));
    }
    return revert();
  };
};

/**
 * Reloads on focus, and makes saves and reloads take turns. A save during another save would report a
 * conflict, and one during a reload would replace the newer file with the old text, without a question.
 * @param {Files} files
 */
export const protectDocuments = (files) =>
  forEachDocument(files.app, (context) => {
    let last = Promise.resolve();
    const inTurn = (/** @type {() => Promise<void>} */ work) => () => (last = last.then(work, work));
    context.save = inTurn(context.save.bind(context));
    const reload = inTurn(async () => {
      if (context.isReady && (await files.changedElsewhere(context)) && !context.model.dirty) await context.revert();
    });
    addEventListener("focus", reload);
    context.disposed.connect(() => removeEventListener("focus", reload));
    backUpBeforeRevert(files, context);
  });
