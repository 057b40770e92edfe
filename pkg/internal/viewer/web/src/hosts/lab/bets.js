// Carries a reader's bets into the latest version of a notebook, by the rules of
// pkg/internal/course/update/bets.go.

import { scenesOf } from "../../components/home/lessons.js";
import { keepBet } from "../../components/scene/earlier.js";
import { textOf } from "../../outputs.js";

const key = "faultline_scenes";

/** @type {(cell: Content, question: string) => Content | undefined} Returns the scene among a cell's outputs that asks a question. */
const sceneOf = (cell, question) => scenesOf(cell).find((scene) => scene.question === question);

/** @type {(from: Content, to: Content, question: string) => boolean} */
const offersSameBet = (from, to, question) => {
  const before = sceneOf(from, question),
    now = sceneOf(to, question),
    isSameCode = textOf(from.source) === textOf(to.source);
  if (!now || !before) return Boolean(now) && isSameCode;
  return (
    now.title === before.title && String(now.answers) === String(before.answers) && (isSameCode || Boolean(now.answers))
  );
};

/**
 * Returns the latest cells with the bets of the reader's cells. A bet that no cell offers any
 * longer goes to the last text, below which the lab lists it.
 * @type {(mine: Content[], latest: Content[]) => Content[]}
 */
export const withBets = (mine, latest) => {
  const bets = latest.map(() => new Map()),
    lastText = latest.findLastIndex((cell) => cell.cell_type === "markdown");
  for (const from of mine)
    for (const [question, bet] of Object.entries(from.metadata?.[key] ?? {})) {
      const at = latest.findIndex((to, i) => offersSameBet(from, to, question) && !bets[i].has(question));
      if (bet) keepBet(bets[at >= 0 ? at : lastText] ?? new Map(), question, bet);
    }
  return latest.map((cell, i) =>
    bets[i].size > 0 ? { ...cell, metadata: { ...cell.metadata, [key]: Object.fromEntries(bets[i]) } } : cell,
  );
};

/**
 * Returns the original cells with the guesses that the reader has typed below the same texts.
 * @type {(mine: Content[], original: Content[]) => Content[]}
 */
export const withGuesses = (mine, original) =>
  original.map((cell) => {
    const guess = mine.find(({ source }) => textOf(source) === textOf(cell.source))?.metadata?.faultline_guess;
    return guess ? { ...cell, metadata: { ...cell.metadata, faultline_guess: guess } } : cell;
  });
