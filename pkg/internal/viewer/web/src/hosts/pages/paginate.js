// Lays out the slides. The cells were written to be read, so a slide whose text
// is too long continues on the next one, and a figure is scaled to its space.

import { html } from "../../dom.js";

const narrowestFigure = 560; // pixels, which a slider needs with its label
const leastGrowth = 1.1;

/** Page is one slide: a title, a column of text, and at most one figure beside it. */
class Page {
  text = html("div", { class: "text" });
  column = html("div", { class: "column" }, this.text);
  sheet = html("div", { class: "sheet" }, this.column);
  section = html("section", { class: "page" }, this.sheet);
  /** @type {Element | undefined} */ figure;

  /** @param {Element} before is the slide to insert this one before @param {Element} [title] */
  constructor(before, title) {
    if (title) this.sheet.prepend(title);
    before.before(this.section);
  }

  get overflows() {
    return this.text.offsetHeight > this.column.clientHeight;
  }

  /** @param {Element} block */
  add(block) {
    if (block.matches(".figure")) this.figure = this.sheet.appendChild(block);
    else this.text.append(block);
  }
}

/** @param {Element | undefined} title */
const copyOf = (title) => title && html("h2", { class: title.className }, title.textContent ?? "");

/**
 * Returns the blocks at the end of a page that belong with the next block: a heading, a
 * paragraph that ends in a colon or, before a figure, everything from the prediction on.
 * @type {(page: Page, next: Element) => Element[]}
 */
const companions = (page, next) => {
  const blocks = [...page.text.children],
    last = blocks.at(-1);
  const prediction = blocks.findLastIndex((block) => block.matches(".prediction"));
  if (next.matches(".figure") && prediction >= 0 && !page.figure) return blocks.slice(prediction);
  return last && blocks.length > 1 && (last.matches("h3, h4") || last.textContent?.trim().endsWith(":")) ? [last] : [];
};

/**
 * Replaces a slide of the notebook with as many pages as its blocks need.
 * @param {Element} slide
 * @param {Element | undefined} title is repeated on pages that have none of their own
 * @returns {Element | undefined} the title for the next slide
 */
const split = (slide, title) => {
  const notes = [...slide.querySelectorAll(":scope > .notes")],
    blocks = [...slide.children].filter((block) => !notes.includes(block)),
    own = blocks[0]?.matches("h1, h2, h3") ? blocks.shift() : undefined;
  let page = new Page(slide, own ?? copyOf(title));
  page.section.append(...notes);
  title = own ?? title;
  for (const block of blocks) {
    const isFigure = block.matches(".figure"),
      isEmpty = !page.figure && page.text.children.length === 0;
    if (!(isFigure && page.figure)) {
      page.add(block);
      if (isEmpty || !page.overflows) continue;
      block.remove();
      if (isFigure) page.figure = undefined;
    }
    const full = page,
      moved = companions(page, block);
    page = new Page(slide, copyOf(title));
    for (const one of [...moved, block]) page.add(one);
    if (!full.figure && full.text.children.length === 0) full.section.remove();
  }
  slide.remove();
  return blocks.findLast((block) => block.matches("h2, h3")) ?? title;
};

/**
 * Moves a page that only has answers into the page before it, so that the figure that they
 * explain stays in view. They then replace the text beside it at the next step.
 * @param {Element} section
 */
const joinAnswers = (section) => {
  const sheet = section.previousElementSibling?.querySelector(".sheet .figure")?.closest(".sheet"),
    column = section.querySelector(".column");
  if (
    !sheet ||
    !column ||
    section.querySelector(".figure, .text > :not(.answer)") ||
    sheet.querySelector(".text:empty")
  )
    return;
  column.classList.add("fragment");
  sheet.append(column);
  section.remove();
};

/**
 * Keeps the only child of a box scaled so that it fits. It does not grow by small steps,
 * or the buttons would move under the pointer whenever a text loses a line.
 * @type {(box: HTMLElement, largest: number) => void}
 */
const keepFitted = (box, largest) => {
  const content = /** @type {HTMLElement} */ (box.firstElementChild);
  let scale = largest;
  const fit = () => {
    if (content.offsetHeight === 0) return; // the slide is hidden
    const fitting = Math.min(largest, box.clientWidth / content.scrollWidth, box.clientHeight / content.offsetHeight);
    if (fitting < scale || fitting > scale * leastGrowth) scale = fitting;
    content.style.scale = String(scale);
  };
  new ResizeObserver(fit).observe(content);
  fit();
};

/**
 * @param {HTMLElement} slides holds one section for each slide of the notebook
 * @param {boolean} printing says that there are no steps, so nothing may cover anything else
 */
export const paginate = (slides, printing) => {
  slides.classList.add("measuring");
  [...slides.children].reduce((/** @type {Element | undefined} */ title, slide) => split(slide, title), undefined);
  for (const first of slides.querySelectorAll(".sheet .text > .answer:first-child"))
    if (!first.closest(".sheet")?.querySelector(".figure")) first.classList.remove("fragment"); // or the slide would start empty
  if (!printing) [...slides.children].forEach(joinAnswers);
  for (const area of /** @type {NodeListOf<HTMLElement>} */ (slides.querySelectorAll(".figure > *"))) {
    if (area.querySelector(".faultline-cluster, .faultline-scene")) continue;
    const widths = [...area.querySelectorAll("svg, img, table")].map((picture) => picture.clientWidth);
    area.style.width = `${Math.max(narrowestFigure, ...widths)}px`; // so that a narrow picture is enlarged
  }
  for (const box of slides.querySelectorAll(".column, .figure"))
    keepFitted(/** @type {HTMLElement} */ (box), box.matches(".figure") ? 1.6 : 1);
  slides.classList.remove("measuring");
};
