// The script of the slides. reveal.js has been loaded before it.

import { html } from "../../dom.js";
import { PageCell } from "./cell.js";
import { openNotes, startNotes } from "./notes.js";
import { paginate } from "./paginate.js";

const { Reveal } = /** @type {any} */ (globalThis);
const slides = /** @type {HTMLElement} */ (document.querySelector(".slides"));
const printing = new URLSearchParams(location.search).has("print-pdf");

/** Turns folded answers into fragments, which the next key press reveals, and marks the predictions. */
const prepareText = () => {
  for (const details of slides.querySelectorAll("details:not(.notes *, .faultline-scene *)")) {
    const summary = details.querySelector("summary");
    summary?.replaceWith(html("p", { class: "label" }, ...summary.childNodes));
    details.replaceWith(html("div", { class: "answer fragment" }, ...details.childNodes));
  }
  for (const cell of slides.querySelectorAll("section > .cell")) {
    if (cell.matches(".fragment")) for (const block of cell.children) block.classList.add("fragment");
    if (cell.matches(".opening")) cell.querySelector("h2")?.setAttribute("data-opening", "");
    cell.replaceWith(...cell.children);
  }
  for (const keyword of slides.querySelectorAll("section > p > strong")) {
    if (keyword.textContent?.startsWith("Predict")) keyword.parentElement?.classList.add("prediction");
  }
};

/** @param {EventTarget | null} target */
const isInFigure = (target) => target instanceof Element && target.closest(".figure") !== null;

const leaveFigure = () => /** @type {HTMLElement | null} */ (document.activeElement)?.blur();

/** @type {(event: KeyboardEvent, letter: string) => boolean} Reports whether a key is this letter, and is not typed into a field. */
const isShortcut = ({ key, ctrlKey, metaKey, altKey, target }, letter) =>
  key.toLowerCase() === letter &&
  !(ctrlKey || metaKey || altKey) &&
  !(target instanceof Element && target.matches('textarea, [type="text"]'));

/**
 * A figure that has the focus gets the arrow keys and Space. Page Up and Page Down, which
 * presenters' remote controls send, always turn the slides, and Esc leaves the figure.
 * @param {KeyboardEvent} event
 */
const press = (event) => {
  if ((event.ctrlKey || event.metaKey) && event.key === "p") {
    location.search = "print-pdf";
  } else if (isShortcut(event, "s")) {
    openNotes();
  } else if (isInFigure(event.target) && ["PageDown", "PageUp", "Escape"].includes(event.key)) {
    leaveFigure();
    if (event.key === "PageDown") Reveal.next();
    if (event.key === "PageUp") Reveal.prev();
  } else {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
};

/** On paper, a scene shows its outcome. */
const skippedBets = { get: () => ({ goals: [] }), set: () => {} };
const cells = [...slides.querySelectorAll(".faultline-outputs")].map(
  (area) => new PageCell(/** @type {HTMLElement} */ (area), printing ? skippedBets : undefined),
);

/** Starts the clusters that the audience can see. */
const wake = () => {
  for (const cell of cells) {
    if (Reveal.getCurrentSlide().contains(cell.area) && !cell.area.closest(".fragment:not(.visible)")) cell.wake(true);
  }
};

prepareText();
paginate(slides, printing);
if (printing) {
  Reveal.on("pdf-ready", () => setTimeout(() => print(), 500));
} else {
  addEventListener("keydown", press, { capture: true });
  Reveal.on("slidechanged", leaveFigure);
  startNotes();
  for (const type of ["ready", "slidechanged", "fragmentshown"]) Reveal.on(type, wake);
}
Reveal.initialize({
  width: 1280,
  height: 720,
  margin: 0,
  maxScale: 4,
  center: false,
  hash: true,
  slideNumber: "c/t",
  transition: "none",
  scrollActivationWidth: null,
  controlsTutorial: false,
  postMessage: false,
  pdfSeparateFragments: false,
  pdfMaxPagesPerSlide: 1,
  keyboardCondition: (/** @type {KeyboardEvent} */ event) => !isInFigure(event.target) || isShortcut(event, "f"),
});
