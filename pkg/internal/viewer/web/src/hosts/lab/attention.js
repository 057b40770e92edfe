// Follows which checks of an exercise the student runs and selects, so that Hint is about the right one.

import { isCodeCellModel } from "@jupyterlab/cells";
import { NotebookActions } from "@jupyterlab/notebook";
import { checkToHint } from "../../components/exercise/verdict.js";
import { outputsOf } from "./cells.js";

/** @import { ICellModel } from "@jupyterlab/cells" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { Results } from "../../components/exercise/verdict.js" */
/** @import { Bundle } from "../../host.js" */

let clock = 0;

/** @type {WeakMap<ICellModel, {at: number}>} when each cell last finished; cells that were started together share an entry */
const runs = new WeakMap();
/** @type {{at: number} | undefined} the entry of the cells that are being started */
let starting;

NotebookActions.executionScheduled.connect((_, { cell }) => {
  if (!starting) setTimeout(() => (starting = undefined));
  runs.set(cell.model, (starting ??= { at: ++clock }));
});

// Shift+Enter selects the next cell before the result arrives, so the result is the later event.
NotebookActions.executed.connect((_, { cell }) => {
  const run = runs.get(cell.model);
  if (run) run.at = ++clock;
});

/** @param {ICellModel | undefined} cell */
const shownBy = (cell) => (cell && isCodeCellModel(cell) ? outputsOf(cell).map(({ data }) => data) : []);

export class Attention {
  #notebook;
  #selectedAt = ++clock;
  /** @type {Results | undefined} */
  #verdict;

  /** @param {NotebookPanel} notebook */
  constructor(notebook) {
    this.#notebook = notebook;
    const select = () => (this.#selectedAt = ++clock);
    notebook.content.activeCellChanged.connect(select);
    notebook.content.node.addEventListener("pointerdown", select, true); // the cell may be the active one already
  }

  /** @param {Bundle[]} outputs are those of a verdict that has just arrived; none forget the last one */
  noteVerdict(outputs) {
    this.#verdict = { at: ++clock, outputs };
  }

  /** Returns the failed check that the student is working on. */
  failedCheck() {
    const { context, content } = this.#notebook;
    // Cards that were saved with the notebook count as the oldest.
    const cards = [...context.model.cells].map((cell) => ({
      at: runs.get(cell)?.at ?? 0,
      outputs: shownBy(cell),
      source: cell.sharedModel.getSource(),
    }));
    const selected = { at: this.#selectedAt, outputs: shownBy(content.activeCell?.model) };
    return checkToHint(this.#verdict ? [...cards, this.#verdict] : cards, selected);
  }
}
