// The practice quiz on the plain pages: on its own page, and after each part of the tour.
// Both keep the answers in the same place in the browser.

import { answerIn, checkedKey, fieldKey, isRight, read } from "../../components/quiz/answer.js";
import { formOf } from "../../components/quiz/form.js";
import { retiredQuizzes } from "../../components/quiz/retired.js";
import { html, setText } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { answers } from "../site/record.js";
import { download } from "./download.js";

/** @import { Field } from "../../components/quiz/answer.js" */
/** @import { TextCell } from "../../host.js" */

const page = new URL("quiz.html", location.href);

/** @type {(section: HTMLElement) => Field} */
const fieldOf = (section) => JSON.parse(section.dataset.field ?? "");

/** Calls the listener when another tab has changed an answer, or the reader comes back to this page. @param {() => void} listener */
const onChangeElsewhere = (listener) => ["storage", "pageshow"].forEach((type) => addEventListener(type, listener));

/** @param {HTMLElement} section holds a question */
const addForm = (section) => {
  const field = fieldOf(section),
    { lesson } = section.dataset;
  /** @type {TextCell} */
  const cell = {
    get text() {
      return answers.get(field).text;
    },
    set text(text) {
      answers.change(field, { text });
    },
    getMetadata: () => answers.get(field).checked,
    setMetadata: (_, checked) => answers.change(field, { checked: Boolean(checked) }),
    focus: () => {},
  };
  const { form, refresh } = formOf(cell, field, lesson);
  const warning = html(
    "p",
    { class: "note", hidden: true },
    "This browser cannot keep your answers, so they last only as long as this page.",
  );
  form.addEventListener("input", () => setTimeout(() => (warning.hidden = !answers.isUnsaved(field))));
  section.querySelector(".faultline-quiz-fallback")?.remove();
  section.append(form, warning);
  refresh();
  onChangeElsewhere(refresh);
};

/**
 * Fills a fold of the tour with its questions. If they cannot be loaded, it keeps its link to the quiz.
 * @param {HTMLElement} fold
 */
export const fillFold = async (fold) => {
  const response = await fetch(page);
  const source = new DOMParser().parseFromString(await response.text(), "text/html");
  const sections = (fold.dataset.questions ?? "")
    .split(" ")
    .flatMap((id) => source.getElementById(`question-${id}`) ?? []);
  if (sections.length === 0 || fold.querySelector(".question")) return;
  for (const section of sections) {
    const heading = section.querySelector("h2");
    heading?.replaceWith(html("h3", {}, heading.textContent.replace(/^\d+\. /, "")));
    addForm(section);
  }
  const result = html("a", { href: `${page.href}#result` }, "See your result in the whole quiz");
  fold.lastElementChild?.replaceWith(...sections, html("p", {}, result));
};

/** The outcomes that the result lists, with their headings. */
const unfinished = { wrong: "Wrong", unchecked: "Not yet checked", blank: "Not answered" };

/** @type {(field: Field) => "right" | keyof typeof unfinished} */
const outcomeOf = (field) => {
  const { text, checked } = answers.get(field);
  if (!answerIn(text)) return "blank";
  if (!checked) return "unchecked";
  const { value } = read(answerIn(text), field);
  return value !== undefined && field.key && isRight(value, field.key) ? "right" : "wrong";
};

/**
 * Shows the score, and links to the questions that are not yet right.
 * @type {(result: HTMLElement, fields: Field[]) => void}
 */
const showResult = (result, fields) => {
  const having = (/** @type {string} */ outcome) => fields.filter((field) => outcomeOf(field) === outcome),
    linkTo = (/** @type {Field} */ { question, number }) =>
      html("a", { href: `#question-${question}`, "aria-label": `Question ${number}` }, String(number));
  const answered = fields.length - having("blank").length,
    [score, list] = result.querySelectorAll(".score, .unfinished");
  setText(
    score,
    `You have answered ${answered} of ${fields.length} questions, and ${having("right").length} correctly.`,
  );
  const rows = Object.entries(unfinished).flatMap(([outcome, heading]) => {
    const links = having(outcome).flatMap((field) => [" ", linkTo(field)]);
    return links.length > 0 ? html("p", {}, html("b", {}, `${heading}:`), ...links) : [];
  });
  // A press on a link makes a field lose the focus and report a change, so the links must stay until the click.
  if (list.textContent !== rows.map((row) => row.textContent).join("")) list.replaceChildren(...rows);
};

/** @param {Content} notebook */
const save = (notebook) => {
  const href = URL.createObjectURL(new Blob([JSON.stringify(notebook, null, 1)], { type: "application/x-ipynb+json" }));
  html("a", { href, download: `${notebook.metadata.faultline.exercise}.ipynb` }).click();
};

/**
 * Offers the stored answers to a retired quiz, as a notebook that has only answer cells.
 * @param {HTMLElement} result
 * @param {Field[]} retired
 */
const offerRetiredAnswers = (result, retired) => {
  const answered = retired.filter((field) => answerIn(answers.get(field).text));
  if (answered.length === 0) return;
  const cells = answered.map((field) => ({
    cell_type: "markdown",
    id: `${field.question}-answer`,
    metadata: { [fieldKey]: { question: field.question, number: field.number, version: field.version } },
    source: answers.get(field).text,
  }));
  const onclick = () =>
    save({ cells, metadata: { faultline: { exercise: "00a-quiz" } }, nbformat: 4, nbformat_minor: 5 });
  result.firstElementChild?.append(
    html(
      "p",
      {},
      `You have also answered ${answered.length} of the questions that this quiz used to have. You can still hand in those answers instead.`,
    ),
    html("p", {}, html("button", { type: "button", class: "button", onclick }, "Download my earlier answers")),
  );
};

/** @param {string} address of the blank notebook */
const downloadAnswers = async (address) => {
  const notebook = await (await download(address)).json();
  for (const cell of notebook.cells) {
    const field = cell.metadata[fieldKey];
    if (!field) continue;
    const { text, checked } = answers.get(field);
    cell.source = text;
    if (checked) cell.metadata[checkedKey] = true;
  }
  save(notebook);
};

/** @param {HTMLElement} result is the last section of the quiz's page */
export const startQuiz = (result) => {
  const sections = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".question")]),
    fields = sections.map(fieldOf);
  const say = (/** @type {string} */ selector, /** @type {string} */ text) =>
    result.querySelector(selector)?.replaceChildren(text);
  const showScore = () => showResult(result, fields);
  sections.forEach(addForm);
  for (const type of ["input", "change", "submit"]) addEventListener(type, showScore);
  onChangeElsewhere(showScore);
  showScore();
  for (const retired of retiredQuizzes) offerRetiredAnswers(result, retired);
  document.getElementById(location.hash.slice(1))?.scrollIntoView(); // the forms have moved it
  result.querySelector("button")?.addEventListener("click", () =>
    downloadAnswers(result.dataset.notebook ?? "").then(
      () => say(".problem", ""),
      (error) =>
        say(
          ".problem",
          `The notebook could not be made (${messageOf(error)}). Your answers are kept. Check the network, reload the page, and try again.`,
        ),
    ),
  );
};
