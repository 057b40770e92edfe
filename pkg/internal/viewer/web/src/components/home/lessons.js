// When a lesson is done. The published lesson says which bets it has (see Bets in pkg/internal/course/release).

import { plural } from "../../plural.js";
import { isPlaced } from "../scene/record.js";

/** @import { Lesson } from "../../host.js" */

export const tickRule =
  "A lesson is ticked when you have placed all bets in its main text, which in the tour include your own design. “Just show me” counts, and a bet that you have taken back does not. An exercise is ticked when it has earned all its points.";

/** @type {(lesson: Lesson) => NonNullable<Lesson["bets"]>} */
export const openBets = ({ bets = [], record = {} }) =>
  bets.filter(({ question, former = question }) => !isPlaced(record[question] ?? record[former]));

/** @type {(lesson: Lesson) => number} */
export const countPlaced = (lesson) => (lesson.bets?.length ?? 0) - openBets(lesson).length;

/** @type {(lesson: Lesson) => boolean} */
export const isLessonDone = (lesson) => countPlaced(lesson) > 0 && openBets(lesson).length === 0;

/** @type {(lesson: Lesson) => string} Returns a text such as "2 of 5 bets", or "" for a lesson without bets. */
export const betsText = (lesson) =>
  lesson.bets?.length ? `${countPlaced(lesson)} of ${plural(lesson.bets.length, "bet")}` : "";

/** @type {(lesson: Lesson) => string} Returns the ID of the text that leads to the first open bet, or "" for the top. */
export const cellToContinue = (lesson) => openBets(lesson)[0]?.cell ?? "";
