// Lists the course together with the reader's progress in the lessons.

import paths from "../../components/home/paths.json" with { type: "json" };
import { openContexts } from "./conflicts.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { Course, Inventory } from "../../host.js" */

/** @type {(app: JupyterFrontEnd, course: Course, signal?: AbortSignal) => Promise<Inventory>} */
export const listWithLessons = async (app, course, signal) => {
  const inventory = await course.list(signal);
  const lessons = inventory.notebooks.map(async (lesson) => {
    if (!paths.short.steps.includes(lesson.path)) return lesson;
    const context = openContexts(app).find(({ path }) => path === lesson.path),
      open = /** @type {Content | undefined} */ (context?.model.toJSON());
    const isDone = await course.isLessonDone?.(lesson.path, open).catch(() => false); // it may be unreadable
    return { ...lesson, isDone };
  });
  return { ...inventory, notebooks: await Promise.all(lessons) };
};
