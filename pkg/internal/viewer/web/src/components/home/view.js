// The content of the home page, and the celebration of a finished exercise.

import { button, html } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { link, unreadable } from "../exercise/views.js";
import { betsText, cellToContinue, countPlaced, isLessonDone, tickRule } from "./lessons.js";
import paths from "./paths.json" with { type: "json" };
import {
  assigned,
  counted,
  following,
  isDone,
  isFurther,
  isProject,
  isQuiz,
  isReference,
  isStep,
  labelOf,
  labelWithPoints,
  lessonOf,
  numberOf,
  shortPath,
  standing,
  stepAfter,
  summary,
  takesShortPath,
  tour,
} from "./progress.js";

/** @import { Exercise, Inventory, Lesson } from "../../host.js" */
/** @typedef {(path: string, cell?: string) => void} Open opens a notebook, at the cell with this ID if one is given */

const start = "notebooks/00-start-here.ipynb",
  warmUp = "00c-warm-up";

/** @type {(text: string, act: () => void) => HTMLElement} */
const mainButton = (text, act) => button(text, act, { class: "faultline-main-button" });

/** @type {(inventory: Inventory) => HTMLElement} Draws one segment for each exercise, filled by its share of the points. */
const meter = (inventory) =>
  html(
    "div",
    { class: "faultline-meter" },
    html("p", {}, summary(inventory)),
    html(
      "div",
      { class: "faultline-segments" },
      ...counted(inventory).map((exercise) => {
        const segment = html("span", { title: labelOf(exercise) });
        segment.style.setProperty("--filled", `${(100 * exercise.best) / exercise.points}%`);
        return segment;
      }),
    ),
  );

/** @typedef {{text: string, label: string, first: string, cell?: string, isBegun?: boolean}} Offer */

/** @type {(inventory: Inventory) => Offer} */
const eveningOffer = ({ notebooks }) => {
  const lesson = notebooks.find(({ path }) => path === tour),
    { text } = paths.evening;
  if (!lesson || countPlaced(lesson) === 0) return { text, label: "Start the tour", first: tour };
  const label = isLessonDone(lesson) ? "Take the tour again" : "Continue the tour";
  return { text, label, first: tour, cell: cellToContinue(lesson) };
};

/** @type {(inventory: Inventory) => Offer} Continues at the first unfinished step. */
const shortOffer = (inventory) => {
  const text = standing(inventory) || paths.short.text,
    steps = shortPath(inventory),
    next = steps.find((step) => !step.isDone);
  if (!steps.some((step) => step.isBegun)) return { text, label: "Start the short path", first: tour };
  if (!next) return { text, label: "Take it again", first: tour };
  return { text, label: `Continue: ${next.title}`, first: next.path, cell: cellToContinue(next), isBegun: true };
};

/** @type {(inventory: Inventory, open: Open) => HTMLElement} */
const offers = (inventory, open) =>
  html(
    "div",
    { class: "faultline-paths" },
    ...[
      { ...paths.evening, ...eveningOffer(inventory) },
      { ...paths.short, ...shortOffer(inventory) },
      { ...paths.full, label: "Start the course", first: start, cell: "", isBegun: false },
    ]
      .filter(({ first }) => [...inventory.notebooks, ...inventory.exercises].some(({ path }) => path === first))
      .map(({ title, time, text, label, first, cell, isBegun }) =>
        html(
          "section",
          { class: isBegun ? "faultline-path faultline-begun" : "faultline-path" },
          html("h2", {}, title),
          html("p", {}, html("strong", {}, `${time}. `), text),
          mainButton(label, () => open(first, cell)),
        ),
      ),
  );

/** @type {(inventory: Inventory, open: Open, warmUpPath?: string) => HTMLElement | string} */
const nextExercise = (inventory, open, warmUpPath = "") => {
  const toProgram = assigned(inventory).filter((e) => !isDone(e) && !isQuiz(e));
  const next = toProgram.find(({ name }) => name === inventory.next) ??
    toProgram[0] ?? { name: warmUp, path: warmUpPath };
  if (!next.path) return "";
  const label = next.name === warmUp ? "Start the warm-up" : `Open exercise ${numberOf(next.name)}`;
  return html(
    "p",
    { class: "faultline-resume" },
    "Straight to the exercises: ",
    link(label, () => open(next.path)),
  );
};

/** @type {(exercise: Exercise, open: Open) => HTMLElement} */
const chip = (exercise, open) => {
  const made = link(labelWithPoints(exercise), () => open(exercise.path));
  made.classList.add("faultline-chip");
  made.classList.toggle("faultline-done", isDone(exercise));
  return made;
};

/** @type {(lesson: Lesson) => string} A copy has its lesson's title, so it goes by the name of its file. */
const titleOf = ({ title, path, copyOf }) => (copyOf ? path.replace(/^.*\//, "") : title);

/** @type {(lesson: Lesson, inventory: Inventory, visited: string[]) => string[]} */
const remarksOn = (lesson, { notebooks }, visited) => {
  const original = notebooks.find(({ path }) => path === lesson.copyOf);
  return [
    original ? `a copy of ${original.title}` : "",
    paths.short.steps.includes(lesson.path) ? "short path" : "",
    betsText(lesson) || (visited.includes(lesson.path) ? "opened" : ""),
  ].filter(Boolean);
};

/** @type {(inventory: Inventory, visited: string[], open: Open) => HTMLElement[]} */
const outline = (inventory, visited, open) => {
  /** @type {(title: (HTMLElement | string)[], contents: HTMLElement[]) => HTMLElement} */
  const row = (title, contents) =>
    html(
      "li",
      { class: "faultline-lesson" },
      html("div", { class: "faultline-title" }, ...title),
      html("div", { class: "faultline-chips" }, ...contents),
    );
  /** @type {(belongs: (exercise: Exercise) => boolean) => HTMLElement[]} */
  const chips = (belongs) =>
    assigned(inventory)
      .filter(belongs)
      .map((e) => chip(e, open));
  /** @type {(lesson: Lesson) => HTMLElement} */
  const lessonRow = (lesson) =>
    row(
      [
        link((isLessonDone(lesson) ? "✓ " : "") + titleOf(lesson), () => open(lesson.path)),
        ...remarksOn(lesson, inventory, visited).map((text) => html("span", { class: "faultline-remark" }, text)),
      ],
      chips((e) => lessonOf(inventory, e) === lesson),
    );
  const published = inventory.notebooks.filter(({ isOwn }) => !isOwn);
  const others = chips((e) => !lessonOf(inventory, e) && !isProject(e)),
    project = chips(isProject);
  /** @type {(title: string, lessons: Lesson[]) => HTMLElement[]} */
  const section = (title, lessons) =>
    lessons.length > 0
      ? [html("h2", {}, title), html("ul", { class: "faultline-outline" }, ...lessons.map(lessonRow))]
      : [];
  return [
    html(
      "ul",
      { class: "faultline-outline" },
      ...published.filter((lesson) => !isReference(lesson) && !isFurther(lesson)).map(lessonRow),
      others.length > 0 ? row(["Other exercises"], others) : "",
      project.length > 0 ? row([html("strong", {}, "The project: build your own blockchain")], project) : "",
    ),
    ...section("Reference", published.filter(isReference)),
    ...section("Further reading", published.filter(isFurther)),
    ...section(
      "Your own notebooks",
      inventory.notebooks.filter(({ isOwn }) => isOwn),
    ),
  ];
};

/** @type {(inventory: Inventory, visited: string[], open: Open) => HTMLElement | string} */
const resume = (inventory, visited, open) => {
  const known = [
    ...inventory.notebooks.map((lesson) => ({ ...lesson, title: titleOf(lesson), isDone: isLessonDone(lesson) })),
    ...assigned(inventory).map((e) => ({ path: e.path, title: labelOf(e), isDone: isDone(e) })),
  ];
  const last = visited.map((path) => known.find((k) => k.path === path)).findLast(Boolean);
  return last && !last.isDone
    ? html(
        "p",
        { class: "faultline-resume" },
        "Continue where you left off: ",
        link(last.title, () => open(last.path, cellToContinue(last))),
      )
    : "";
};

/** Builds the home page. Its cluster stays in place while the rest is updated. */
export class Home {
  cluster = html("div", { class: "faultline-showcase" });
  #top = html("div");
  #bottom = html("div");
  #shown = "";
  node = html(
    "div",
    { class: "faultline-home-content" },
    html("h1", {}, "Faultline"),
    html(
      "p",
      {},
      "A blockchain is many computers that must agree, although messages get lost, clocks drift and some of the computers lie. Here you make those things happen, and see which protocols survive.",
    ),
    this.#top,
    this.cluster,
    html(
      "p",
      { class: "faultline-caption" },
      "This is a recording of five servers running the Raft protocol. Each envelope is a message. In the lessons, you choose which servers crash.",
    ),
    this.#bottom,
  );

  /**
   * @param {Inventory} inventory @param {string[]} visited @param {Open} open
   * @param {{warmUp?: string}} [early] is given while the exercises are unknown, apart from the path of the first
   */
  show(inventory, visited, open, early) {
    const content = JSON.stringify([inventory, visited, early]);
    if (content === this.#shown) return; // new buttons would lose the focus, and a click that has begun
    this.#shown = content;
    this.#top.replaceChildren(
      ...unreadable(inventory),
      resume(inventory, visited, open),
      offers(inventory, open),
      nextExercise(inventory, open, early?.warmUp),
    );
    this.#bottom.replaceChildren(
      html("h2", {}, "Your progress"),
      early
        ? html("p", {}, "The exercises will be listed here as soon as set-up has built faultline.")
        : meter(inventory),
      html("p", { class: "faultline-caption" }, tickRule),
      ...outline(inventory, visited, open),
    );
  }

  /** @param {unknown} error */
  fail(error) {
    this.#shown = "";
    this.#top.replaceChildren(
      html("p", { class: "faultline-problem" }, `The course cannot be listed: ${messageOf(error)}`),
    );
  }
}

/** @type {(inventory: Inventory, finished: Exercise, open: Open) => (HTMLElement | string)[]} */
const onwardInCourse = (inventory, finished, open) => {
  const next = following(inventory, finished.name);
  if (!next) return ["You have finished every exercise."];
  const afterQuiz = isQuiz(finished) && inventory.notebooks.find(({ path }) => path === start); // its reader has learned no Go yet
  const afterWarmUp = finished.name === warmUp && inventory.notebooks.find(({ path }) => numberOf(path) === "01"); // that lesson has no exercise
  const lesson = afterQuiz || afterWarmUp || lessonOf(inventory, next);
  return lesson && lesson !== lessonOf(inventory, finished)
    ? [
        mainButton(`Next lesson: ${lesson.title}`, () => open(lesson.path)),
        link(`Skip to exercise ${labelOf(next)}`, () => open(next.path)),
      ]
    : [mainButton(`Next exercise: ${labelOf(next)}`, () => open(next.path))];
};

/** @type {(inventory: Inventory, finished: Exercise, open: Open) => (HTMLElement | string)[]} */
const onward = (inventory, finished, open) => {
  const step = stepAfter(inventory, finished.name),
    endsPath = shortPath(inventory).at(-1)?.name === finished.name;
  const followsPath = isStep(finished) && (takesShortPath(inventory) || (endsPath && step));
  if (!followsPath) return onwardInCourse(inventory, finished, open);
  if (step) {
    const label = `Next ${step.name ? "exercise" : "lesson"}: ${step.title}`;
    return [mainButton(label, () => open(step.path, cellToContinue(step)))];
  }
  const next = assigned(inventory).find((e) => !isDone(e) && !isQuiz(e));
  return next ? [mainButton(`Go on with the full course: exercise ${labelOf(next)}`, () => open(next.path))] : [];
};

/**
 * Congratulates the student on full points, and offers the next step. It also offers our solution, if that has a path.
 * @type {(inventory: Inventory, name: string, solution: string, open: Open) => HTMLElement[]}
 */
export const achievement = (inventory, name, solution, open) => {
  const finished = inventory.exercises.find((e) => e.name === name);
  if (!finished) return [];
  const steps = onward(inventory, finished, open);
  if (solution) steps.push(link("Compare with our solution", () => open(solution)));
  const medal = html("div", { class: "faultline-medal" }, "✓");
  medal.setAttribute("aria-hidden", "true");
  return [
    html(
      "div",
      { class: "faultline-achievement" },
      medal,
      html(
        "div",
        { class: "faultline-praise" },
        html("h2", {}, `You finished ${labelOf(finished)} with all ${finished.points} points`),
        isStep(finished) ? html("p", {}, html("strong", {}, standing(inventory))) : "",
        meter(inventory),
        html("div", { class: "faultline-steps" }, ...steps),
      ),
    ),
    ...unreadable(inventory),
  ];
};
