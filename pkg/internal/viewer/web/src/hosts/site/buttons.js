// The Course of the web version. It does in the page what the faultline command does in the lab.

import { findExercise } from "../../components/exercise/recognise.js";
import { checksIn, shareOf } from "../../components/exercise/verdict.js";
import * as quiz from "../../components/quiz/verdict.js";
import { html } from "../../dom.js";
import { exerciseIn, sameWriting } from "../lab/documents.js";
import { course, getJSON, plainPageOf, published } from "./course.js";
import { hashOf, presentPoints } from "./points.js";
import { hintsTaken, nextExercise, nextHints, pointsOf, withVerdict } from "./progress.js";
import { note, progress } from "./record.js";
import { betsOf, clearAnswers } from "./recorded.js";
import { executeOnce } from "./session.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { Bundle, Course, Hints, Stuck } from "../../host.js" */
/** @import { Exercise } from "./course.js" */
/** @import { Document } from "../lab/documents.js" */

/** @param {string} name */
const find = (name) => {
  const exercise = findExercise(course.exercises, name);
  if (!exercise) throw new Error(`This course has no exercise “${name}”: press Exercises for those that it has.`);
  return exercise;
};

/** @type {(notebook: Content, path: string) => Exercise} */
const exerciseOf = (notebook, path) => find(exerciseIn(notebook, path));

/**
 * A graded quiz is uploaded by the student, so the site has neither its original nor its key.
 * @param {Content} notebook
 */
const isGradedQuiz = (notebook) => Boolean(notebook.metadata.faultline?.quiz?.student);

/**
 * Returns a notebook as the student first got it. An exercise is known by its content, and a lesson by its path.
 * @type {(notebook: Content, path: string) => Promise<Content>}
 */
const originalOf = async (notebook, path) => {
  if (isGradedQuiz(notebook)) return quiz.cleared(notebook);
  if (exerciseIn(notebook, path)) return getJSON(`files/${exerciseOf(notebook, path).path}`);
  const lesson = await published(path);
  if (lesson) return lesson;
  throw new Error(
    `${path} cannot be restored, because this site has no original of it. If it is a copy of a lesson, press Home and open that lesson.`,
  );
};

/** @type {(exercise: Exercise, stuck: Stuck, again: boolean) => Hints} */
const giveHints = (exercise, stuck, again) => {
  const [hints, asked] = nextHints(exercise, progress(exercise), stuck, again);
  note(exercise, asked);
  return hints;
};

/**
 * Returns the time at which a stored notebook was saved, unless it is as the site publishes it.
 * @param {Document | null} file
 */
const timeOfEdit = async (file) => {
  if (!file) return undefined;
  const original = await published(file.path).catch(() => undefined);
  return JSON.stringify(file.content) === JSON.stringify(original) ? undefined : Date.parse(file.last_modified);
};

/** It comes first in a verdict, because a long card fills the panel. */
const handIn = { "text/html": "<p>To hand in this notebook, choose <b>File → Download</b>.</p>" };

const limits =
  "These checks ran in the page, by the grader's rules. Your instructor may use other seeds, and the grader allows each process only 64 MB of memory.";

/** @type {(exercise: Exercise, cells: Content[], signal?: AbortSignal) => Promise<Bundle[]>} */
const runChecks = async (exercise, cells, signal) => {
  const faultlineNotebook = cells.map((cell) => ({ ...cell, outputs: [], attachments: {} }));
  /** @type {Bundle[]} */
  const shown = [];
  let notes = "";
  const reply = await executeOnce(
    { code: exercise.verdict, faultlineNotebook, faultlineVerdict: true },
    (type, { data, text }) => {
      if (type === "display_data") shown.push(data);
      if (type === "stream") notes += text;
    },
    signal,
  );
  if (reply.status !== "ok") {
    const why = String(reply.evalue).replace(/^line \d+: /, ""); // a line without a cell is one of exercise.verdict, which the student cannot see
    throw new Error(`${exercise.name} was not judged: ${why}\n${notes}`.trim());
  }
  const paragraphs = (/** @type {string} */ text) => ({
    "text/html": text
      .split("\n")
      .filter(Boolean)
      .map((line) => html("p", {}, line).outerHTML)
      .join(""),
  });
  const remarks = `${shareOf(checksIn(shown)) > 0 ? limits : ""}\nChecked by Faultline ${course.version}.`;
  // A note, such as a syntax error, explains the card, so it comes first. The remarks go between the card and the diagram.
  return [...(notes ? [{ "text/plain": notes }] : []), ...shown.slice(0, 1), paragraphs(remarks), ...shown.slice(1)];
};

/**
 * @param {JupyterFrontEnd} app
 * @param {Promise<import("./store.js").Store>} started
 * @returns {Course}
 */
export const courseOf = ({ serviceManager: { contents } }, started) => {
  /** @type {(path: string) => Promise<Content>} */
  const read = async (path) => (await contents.get(path, { content: true, type: "notebook", format: "json" })).content; // an upload is stored as bytes
  return {
    async list() {
      const store = await started;
      await store.ready;
      const states = course.exercises.map(async (e) => {
        const file = await store.current(e.path),
          best = pointsOf(progress(e).share, e.points);
        return {
          listed: { ...e, best, present: presentPoints(e, file), hints: hintsTaken(progress(e)) },
          name: e.name,
          done: best >= e.points,
          edited: await timeOfEdit(file),
        };
      });
      const exercises = await Promise.all(states);
      return {
        notebooks: course.notebooks.map((lesson) => ({ ...lesson, record: betsOf(lesson.path)?.all() })),
        exercises: exercises.map(({ listed }) => listed),
        next: nextExercise(exercises),
      };
    },

    pageOf: plainPageOf,

    async grade(path, signal) {
      const mine = await read(path);
      if (isGradedQuiz(mine)) return [handIn, { "text/html": quiz.completeness(mine) }];
      const exercise = exerciseOf(mine, path);
      const shown = exercise.verdict
        ? await runChecks(exercise, mine.cells, signal)
        : [quiz.grade(mine, await getJSON(`files/${exercise.path}`), exercise)];
      const checks = checksIn(shown);
      const passed = checks.filter((check) => check.passed).map(({ name }) => name);
      const hasRun = checks.some(({ name }) => exercise.checks.includes(name)); // a quiz's card has other names
      const text = hashOf(mine.cells),
        { share, earned } = progress(exercise);
      note(exercise, {
        share: Math.max(share, shareOf(checks)),
        earned: { ...earned, [text]: shareOf(checks) },
        graded: hasRun ? { text, passed } : undefined,
      });
      return [handIn, ...shown];
    },

    async hint(path, stuck) {
      const mine = await read(path);
      if (isGradedQuiz(mine)) throw new Error("A graded quiz has no hints.");
      const exercise = exerciseOf(mine, path);
      const { graded } = progress(exercise);
      const isGraded = graded?.text === hashOf(mine.cells);
      return giveHints(exercise, isGraded ? withVerdict(stuck, exercise.checks, graded.passed) : stuck, false);
    },

    hintsGiven: async (name) => giveHints(find(name), { check: "", pointer: "", passed: [] }, true),

    async reset(path) {
      const file = { path, type: "notebook", format: /** @type {const} */ ("json") },
        mine = { ...file, content: await read(path), last_modified: new Date().toISOString() },
        fresh = { ...file, content: await originalOf(mine.content, path) };
      const backup = sameWriting(mine, fresh) ? "" : await (await started).backUp(mine);
      clearAnswers(fresh);
      await contents.save(path, fresh);
      return backup;
    },
  };
};
