// The form in an answer cell. It keeps the answer in the cell's text, so that the notebook
// can also be answered in front ends without this extension.

import { html } from "../../dom.js";
import { answerIn, blankAnswer, checkedKey, isRight, letter, longestAnswer, read } from "./answer.js";

/** @import { TextCell } from "../../host.js" */
/** @typedef {import("./answer.js").Field} Field */
/** @typedef {{nodes: HTMLElement[], show: (answer: string) => void}} Input */

let groups = 0;

/** @type {(field: Field, write: (answer: string) => void) => Input} */
const choices = (field, write) => {
  const name = `faultline-quiz-${groups++}`,
    options = field.options ?? [];
  const radios = options.map((_, i) => html("input", { type: "radio", name, onchange: () => write(letter(i)) }));
  return {
    nodes: radios.map((radio, i) =>
      html(
        "label",
        { class: "faultline-quiz-option" },
        radio,
        html("b", {}, `${letter(i)}.`),
        html("span", {}, options[i]),
      ),
    ),
    show: (answer) =>
      radios.forEach((radio, i) => {
        radio.checked = read(answer, field).value === i;
      }),
  };
};

/** @type {(field: Field, write: (answer: string) => void) => Input} */
const numberField = ({ units = [] }, write) => {
  /** @type {HTMLInputElement} */
  const input = html("input", {
    type: "text",
    inputmode: "decimal",
    maxlength: longestAnswer,
    autocomplete: "off",
    oninput: () => write(input.value),
  });
  return {
    nodes: [html("label", { class: "faultline-quiz-number" }, html("b", {}, "Your answer"), input, String(units[0]))],
    show: (answer) => {
      if (answerIn(input.value) !== answer) input.value = answer;
    },
  };
};

/**
 * Returns the outcome of an answer, as a class for the style sheet and what to show.
 * @type {(answer: string, field: Field, checked: boolean, lesson?: string) => [string, ...(string | HTMLElement)[]]}
 */
const feedback = (answer, field, checked, lesson) => {
  const { value, problem } = read(answer, field),
    { key } = field;
  if (!answer) return checked ? ["unread", field.options ? "Choose an option first." : "Type a number first."] : [""];
  if (problem !== undefined) return ["unread", `“${answer}” cannot be graded, because ${problem}.`];
  if (!key || !checked) return ["", field.options ? "" : `Read as ${value} ${field.units?.[0]}.`];
  const explanation = html("p", {}, key.explanation);
  if (isRight(value, key)) return ["right", html("b", {}, "✓ Correct."), explanation];
  explanation.prepend(html("b", {}, `The answer is ${key.solution}. `));
  return [
    "wrong",
    html("b", {}, "✗ Not quite."),
    ...(lesson ? [" Look at ", html("a", { href: lesson }, "the part of the tour that teaches this"), "."] : []),
    " Try again, or read the explanation.",
    html("details", {}, html("summary", {}, "Show the answer and why"), explanation),
  ];
};

/**
 * Returns the form, and a function that updates it from the cell. A wrong answer links to the lesson's address, if there is one.
 * @type {(cell: TextCell, field: Field, lesson?: string) => {form: HTMLFormElement, refresh: () => void}}
 */
export const formOf = (cell, field, lesson) => {
  const input = (field.options ? choices : numberField)(field, (answer) => {
    cell.setMetadata(checkedKey, undefined);
    cell.text = blankAnswer + answer;
    refresh();
  });
  const status = html("div", { role: "status" });
  const fields = html("fieldset", { "aria-label": `Your answer to question ${field.number}` }, ...input.nodes);
  if (field.key)
    fields.append(html("button", { type: "submit", "aria-label": `Check question ${field.number}` }, "Check"));
  const form = html("form", { class: "faultline-quiz" }, fields, status);
  let shown = "";
  const refresh = () => {
    const answer = answerIn(cell.text),
      checked = Boolean(cell.getMetadata(checkedKey));
    if (shown === (shown = `${checked} ${answer}`)) return; // an open explanation stays open
    input.show(answer);
    const [outcome, ...content] = feedback(answer, field, checked, lesson);
    status.className = outcome && `faultline-quiz-${outcome}`;
    status.replaceChildren(...content);
  };
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (field.key) cell.setMetadata(checkedKey, true);
    refresh();
  });
  form.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return; // such as saving, or Verdict
    event.stopPropagation(); // JupyterLab would read letters, digits and arrows as commands
    if (event.key === "Escape") cell.focus();
  });
  form.addEventListener("dblclick", (event) => event.stopPropagation()); // would open the cell's text for editing
  return { form, refresh };
};
