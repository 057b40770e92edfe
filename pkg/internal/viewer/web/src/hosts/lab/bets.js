// The bets and goals in the metadata of a notebook's cells.

import { goalPrefix, keepBet } from "../../components/scene/earlier.js";
import { isStored, mergeBet } from "../../components/scene/record.js";
import { parse, sceneType, textOf } from "../../outputs.js";

export const betsKey = "faultline_scenes",
  guessKey = "faultline_guess";

/** @type {(cell: Content) => [string, unknown][]} */
const betsOf = (cell) => Object.entries(cell.metadata?.[betsKey] ?? {}).filter(([, bet]) => isStored(bet));

/** @type {(cell: Content) => boolean} A text only lists the bets on questions that are no longer asked. */
const isLive = (cell) => cell.cell_type !== "markdown";

/** @type {(cells: Content[]) => [question: string, bet: unknown][]} */
export const betsIn = (cells) => cells.filter(isLive).flatMap(betsOf);

/** @type {(cell: Content, question: string) => boolean} */
const asks = ({ outputs = [] }, question) => {
  if (question.startsWith(goalPrefix)) return JSON.stringify(outputs).includes(question.slice(goalPrefix.length));
  return outputs.some((/** @type {Content} */ { data }) => {
    const scene = data?.[sceneType];
    return scene && parse(Array.isArray(scene) ? textOf(scene) : scene).question === question;
  });
};

/** @type {(cells: Content[], question: string) => number} Returns the index of the cell that a bet belongs to, or -1. */
const placeOf = (cells, question) => {
  const holder = cells.findIndex((cell) => isLive(cell) && cell.metadata?.[betsKey]?.[question]);
  return holder >= 0 ? holder : cells.findIndex((cell) => asks(cell, question));
};

/** @type {(cell: Content, change: (bets: Map<string, unknown>) => unknown) => Content} */
const changed = (cell, change) => {
  const bets = new Map(betsOf(cell));
  change(bets);
  const after = JSON.stringify(Object.fromEntries(bets));
  if (after === JSON.stringify(cell.metadata?.[betsKey])) return cell;
  return { ...cell, metadata: { ...cell.metadata, [betsKey]: JSON.parse(after) } };
};

/** @type {(cell: Content, question: string, bet: unknown) => Content} */
const withBet = (cell, question, bet) => changed(cell, (bets) => bets.set(question, mergeBet(bet, bets.get(question))));

/**
 * Returns the cells with those bets of a record that belong to one of them.
 * @type {(record: Record<string, unknown>, cells: Content[]) => Content[]}
 */
export const withRecord = (record, [...cells]) => {
  for (const [question, bet] of Object.entries(record)) {
    const at = placeOf(cells, question);
    if (at >= 0 && isStored(bet)) cells[at] = withBet(cells[at], question, bet);
  }
  return cells;
};

/**
 * Returns the cells with the bets of another version of their notebook. A cell that gains nothing stays the
 * same object. A bet that no cell offers any longer goes to the last text, below which the lab lists it.
 * @type {(other: Content[], cells: Content[]) => Content[]}
 */
export const withBets = (other, [...cells]) => {
  const lastText = cells.findLastIndex((cell) => !isLive(cell));
  for (const from of other)
    for (const [question, bet] of betsOf(from)) {
      const cleared = cells.findIndex((cell) => cell.id === from.id && cell.outputs?.length === 0),
        at = isLive(from) ? ([placeOf(cells, question), cleared].find((i) => i >= 0) ?? -1) : -1;
      if (at >= 0) cells[at] = withBet(cells[at], question, bet);
      else if (lastText >= 0) cells[lastText] = changed(cells[lastText], (bets) => keepBet(bets, question, bet));
    }
  return cells;
};

/**
 * Merges the bets of another version of an open notebook into it.
 * @type {(model: import("@jupyterlab/notebook").INotebookModel, other: Content[]) => void}
 */
export const takeBets = (model, other) => {
  const before = model.sharedModel.cells.map((cell) => cell.toJSON());
  withBets(other, before).forEach((cell, i) => {
    if (cell !== before[i]) model.cells.get(i).setMetadata(betsKey, cell.metadata[betsKey]);
  });
};

/**
 * Returns the original cells with the guesses that the reader has typed below the same texts.
 * @type {(mine: Content[], original: Content[]) => Content[]}
 */
export const withGuesses = (mine, original) =>
  original.map((cell) => {
    const guess = mine.find(({ source }) => textOf(source) === textOf(cell.source))?.metadata?.[guessKey];
    return guess ? { ...cell, metadata: { ...cell.metadata, [guessKey]: guess } } : cell;
  });
