// Moves a student's work into the latest version of a notebook.

import { withCopies } from "../../components/exercise/carried.js";
import { withEdits } from "../../components/exercise/provided.js";
import { isAnswer, withoutRepeatedStubs } from "../../components/exercise/stubs.js";
import { textOf } from "../../outputs.js";
import { withBets } from "../lab/bets.js";

/** @import { Code, Place } from "../../components/exercise/provided.js" */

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

/**
 * Returns the latest cells with the student's answers, bets, guesses, carried code and added cells.
 * @type {(mine: any[], latest: any[]) => Place[]}
 */
const placesOf = (mine, latest) => {
  /** @type {Place[]} */
  const places = withBets(mine, withCopies(mine, latest)).map((cell) => ({ cell }));
  let next = 0; // where an added cell goes: after the cell that preceded it
  for (const old of mine) {
    let at = places.findIndex(({ cell }) => cell?.id === old.id);
    if (at < 0 && !isAdded(old))
      at = places.findIndex(({ cell }, i) => i >= next && cell && textOf(cell.source) === textOf(old.source)); // tools change IDs
    if (at < 0) {
      const isOwn = isAdded(old) || isAnswer(old);
      places.splice(next++, 0, isOwn ? { cell: { ...old, metadata: {} }, isOwn } : { old });
      continue;
    }
    const cell = { ...places[at].cell },
      isOwn = isAnswer(cell) || isSameQuestion(old, cell),
      guess = old.metadata?.faultline_guess;
    if (isOwn) cell.source = old.source;
    if (guess) cell.metadata = { ...cell.metadata, faultline_guess: guess };
    places[at] = isOwn ? { cell, isOwn } : { cell, old };
    next = at + 1;
  }
  return places;
};

/**
 * Returns the latest notebook with the student's work, and the names of the code whose correction conflicts with it.
 * Only an exercise has an original, which is the provided code as the student got it.
 * @type {(mine: Content, latest: Content, original?: Code[]) => {content: Content, conflicts: string[]}}
 */
export const merge = (mine, latest, original) => {
  const places = placesOf(mine.cells, latest.cells);
  const { cells, conflicts } = original
    ? withEdits(places, original)
    : { cells: places.flatMap(({ cell }) => cell ?? []), conflicts: [] };
  return { content: { ...latest, cells: withoutRepeatedStubs(cells, mine.cells) }, conflicts };
};
