// A course notebook that the student has changed hides the site's own, including later
// corrections. This file detects that (see pkg/internal/site/edition.go) and fetches the corrected one.

import { NotebookPanel } from "@jupyterlab/notebook";
import { withBets } from "../lab/bets.js";
import { withCopies } from "../../components/exercise/carried.js";
import { answersAmong, isAnswer, withoutRepeatedStubs } from "../../components/exercise/stubs.js";
import { withFields } from "../../components/quiz/verdict.js";
import { contextIn, inMemory } from "../lab/conflicts.js";
import { baseName, sourceOf } from "../lab/documents.js";
import { isPublished, published } from "./course.js";
import { attempt, dismiss, notify } from "./notices.js";

/** @import { Cell } from "../../components/exercise/stubs.js" */
/** @typedef {import("./store.js").Store} Store */
/** @typedef {import("./store.js").Context} Context */

/**
 * An answer in a quiz is carried over only if its question has not changed.
 * @type {(mine: Content, latest: Content) => boolean}
 */
const isSameQuestion = (mine, latest) =>
  Boolean(latest.metadata?.faultline_quiz) &&
  latest.metadata.faultline_quiz.version === mine.metadata?.faultline_quiz?.version;

/**
 * JupyterLab gives new cells a UUID, whereas the course's cells have names.
 * @param {Content} cell
 */
const isAdded = (cell) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(cell.id);

/** @type {(mine: Content, latest: Content) => boolean} */
const isOutdated = (mine, latest) => {
  if (mine.metadata.faultline_edition) return mine.metadata.faultline_edition !== latest.metadata.faultline_edition;
  // A copy without an edition can only be compared by its text.
  const sources = new Map(mine.cells.map((/** @type {Content} */ cell) => [cell.id, sourceOf(cell)]));
  return latest.cells.some((/** @type {Content} */ cell) => !isAnswer(cell) && sources.get(cell.id) !== sourceOf(cell));
};

/**
 * Returns the latest notebook with the student's answers, bets, guesses, carried code and added cells in it.
 * @type {(mine: Content, latest: Content) => Content}
 */
const merge = (mine, latest) => {
  /** @type {Content[]} */
  const cells = withBets(mine.cells, withCopies(mine.cells, latest.cells));
  const answers = new Set(answersAmong(mine.cells, latest.cells));
  let next = 0; // where an added cell goes: after the cell that preceded it
  for (const cell of mine.cells) {
    let at = cells.findIndex(({ id }) => id === cell.id);
    if (at < 0 && !isAdded(cell)) at = cells.findIndex((other, i) => i >= next && sourceOf(other) === sourceOf(cell)); // tools change IDs
    if (at >= 0) {
      if (answers.has(cell) || isAnswer(cells[at]) || isSameQuestion(cell, cells[at]))
        cells[at] = { ...cells[at], source: cell.source };
      const guess = cell.metadata?.faultline_guess;
      if (guess) cells[at] = { ...cells[at], metadata: { ...cells[at].metadata, faultline_guess: guess } };
      next = at + 1;
    } else if (isAdded(cell) || answers.has(cell) || isAnswer(cell)) {
      cells.splice(next++, 0, { ...cell, metadata: {} });
    }
  }
  return { ...latest, cells: withoutRepeatedStubs(/** @type {Cell[]} */ (cells), mine.cells) };
};

/** @type {(store: Store, context: Context) => Promise<void>} */
const fetchLatest = async (store, context) => {
  const latest = await published(context.path);
  if (!latest) return;
  dismiss(`edition ${context.path}`);
  await store.saveOpen();
  const mine = store.contextOf(context.path) ? inMemory(context) : await store.stored(context.path);
  if (!mine) return;
  const backup = await store.backUp(mine);
  await store.put({
    ...mine,
    content: merge(withFields(mine.content, latest), latest),
    last_modified: new Date().toISOString(),
  });
  const kept = latest.metadata.faultline?.quiz
    ? "your answers to the questions that have not changed"
    : "your answers, the cells that you added, your bets, and your guesses below the texts that remain";
  store.tellOfBackup(`${baseName(mine.path)} is up to date, and still has ${kept}. Your previous copy`, backup);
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
