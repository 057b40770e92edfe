// Stores a cell's bets and goals as soon as they change.

import { mergeBet } from "../../components/scene/record.js";
import { betsKey } from "./bets.js";

/** @import { Cell } from "../../host.js" */

/** @type {(path: string) => Cell["progress"] | undefined} */
let sharedBets = () => undefined;

/**
 * Lets the web version keep a notebook's bets in the browser's record too.
 * @param {typeof sharedBets} betsOf
 */
export const shareBets = (betsOf) => {
  sharedBets = betsOf;
};

/** @type {(context: import("./conflicts.js").Context, cell: import("@jupyterlab/cells").ICellModel) => Cell["progress"]} */
export const progressOf = (context, cell) => ({
  get: (question) => mergeBet(sharedBets(context.path)?.get(question), cell.getMetadata(betsKey)?.[question]),
  set(question, bet) {
    const merged = cell.isDisposed ? undefined : mergeBet(this.get(question), bet);
    if (!merged) return;
    sharedBets(context.path)?.set(question, merged);
    const before = cell.getMetadata(betsKey),
      after = JSON.stringify({ ...before, [question]: merged });
    if (after === JSON.stringify(before)) return;
    cell.setMetadata(betsKey, JSON.parse(after));
    // JupyterLab reports a failed save itself, and the next autosave tries again.
    if (context.contentsModel?.writable) context.save().catch(() => {});
  },
});
