// Which points belong to which version of a notebook.

import { judgedText } from "../../components/exercise/judged.js";
import { hash } from "../../components/outdated/fingerprint.js";
import { notebookOf } from "../lab/documents.js";
import { pointsOf } from "./progress.js";
import { progress } from "./record.js";
import { recorded } from "./recorded.js";

/** @import { Document } from "../lab/documents.js" */
/** @import { Exercise } from "./course.js" */

/** @type {typeof judgedText} */
export const hashOf = (cells) => hash(judgedText(cells));

/**
 * Returns the points of a version of an exercise, or undefined if its text has had no verdict.
 * @type {(exercise: Exercise, file: Document | null) => number | undefined}
 */
export const presentPoints = (exercise, file) => {
  const { earned = {}, graded } = progress(exercise);
  const cells = file && notebookOf(recorded(file))?.cells,
    text = cells ? hashOf(cells) : "";
  // Earlier releases recorded only the checks that the latest text had passed.
  const isSolved = graded?.text === text && exercise.checks.every((check) => graded.passed.includes(check));
  const share = isSolved ? 1 : earned[text];
  return share === undefined ? undefined : pointsOf(share, exercise.points);
};
