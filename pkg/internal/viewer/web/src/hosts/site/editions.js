// A course notebook that the student has changed hides the site's own, including later
// corrections. This file detects that (see pkg/internal/site/edition.go) and fetches the corrected one.

import { NotebookPanel } from "@jupyterlab/notebook";
import { isAnswer } from "../../components/exercise/stubs.js";
import { withFields } from "../../components/quiz/verdict.js";
import { contextIn, inMemory } from "../lab/conflicts.js";
import { baseName, sourceOf } from "../lab/documents.js";
import { getJSON, isPublished, published } from "./course.js";
import { merge } from "./merge.js";
import { attempt, dismiss, notify } from "./notices.js";

/** @import { Code } from "../../components/exercise/provided.js" */
/** @import { Document } from "../lab/documents.js" */
/** @typedef {import("./store.js").Store} Store */
/** @typedef {import("./store.js").Context} Context */

/** @type {(mine: Content, latest: Content) => boolean} */
const isOutdated = (mine, latest) => {
  if (mine.metadata.faultline_edition) return mine.metadata.faultline_edition !== latest.metadata.faultline_edition;
  // A copy without an edition can only be compared by its text.
  const sources = new Map(mine.cells.map((/** @type {Content} */ cell) => [cell.id, sourceOf(cell)]));
  return latest.cells.some((/** @type {Content} */ cell) => !isAnswer(cell) && sources.get(cell.id) !== sourceOf(cell));
};

/**
 * Returns the provided code from which a copy of an exercise began. A copy that does not record it
 * gets that of all releases that recorded none.
 * @type {(mine: Document, latest: Content) => Promise<Code[] | undefined>}
 */
const originalOf = async ({ path, content: mine }, latest) => {
  if (!latest.metadata.faultline_provided) return undefined;
  if (Array.isArray(mine.metadata.faultline_provided)) return mine.metadata.faultline_provided;
  return (await getJSON("page/provided.json"))[baseName(path)] ?? [];
};

/** @type {(latest: Content, conflicts: string[]) => string} */
const reportOf = ({ metadata }, conflicts) => {
  if (metadata.faultline?.quiz)
    return "is up to date, and still has your answers to the questions that have not changed.";
  if (!metadata.faultline_provided)
    return "is up to date, and still has the cells that you added, your bets, and your guesses below the texts that remain.";
  const kept = "still has your answers, and the fields, functions and cells that you added";
  if (conflicts.length === 0) return `is up to date, and ${kept}.`;
  return (
    `${kept}. It is up to date except for ${conflicts.join(", ")}, where you changed code that the course has corrected. ` +
    "Your version stays, and the course's is in a comment above it."
  );
};

/** @type {(store: Store, context: Context) => Promise<void>} */
const fetchLatest = async (store, context) => {
  const latest = await published(context.path);
  if (!latest) return;
  dismiss(`edition ${context.path}`);
  await store.saveOpen();
  const mine = store.contextOf(context.path) ? inMemory(context) : await store.stored(context.path);
  if (!mine) return;
  const original = await originalOf(mine, latest),
    { content, conflicts } = merge(withFields(mine.content, latest), latest, original);
  const backup = await store.backUp(mine);
  await store.put({ ...mine, content, last_modified: new Date().toISOString() });
  const report = `${baseName(mine.path)} ${reportOf(latest, conflicts)}`;
  store.tellOfBackup(`${report} Your previous copy, with any other edits,`, backup);
};

/**
 * @param {Store} store
 * @param {import("./workmenu.js").Menus["menu"]} menu
 * @param {import("./workmenu.js").Menus["palette"]} palette
 */
export const offerCorrections = (store, menu, palette) => {
  const { commands, docRegistry, shell } = store.app,
    command = "faultline:latest";
  const current = () => contextIn(shell.currentWidget);
  commands.addCommand(command, {
    label: "Get the Latest Version of This Notebook",
    isEnabled: () => shell.currentWidget instanceof NotebookPanel && isPublished(current()?.path ?? ""),
    execute: () => attempt(() => fetchLatest(store, /** @type {Context} */ (current()))),
  });
  menu.fileMenu.addGroup([{ command }], 5);
  palette.addItem({ command, category: "My Work" });
  docRegistry.addWidgetExtension("Notebook", {
    createNew: (_, context) => {
      context.ready.then(async () => {
        const latest = (await store.stored(context.path)) && (await published(context.path));
        if (!latest || !isOutdated(inMemory(context).content, latest)) return;
        notify(
          `edition ${context.path}`,
          `The course has a newer version of ${baseName(context.path)} than your copy.`,
          { "Get the new version": () => fetchLatest(store, context) },
        );
      });
    },
  });
};
