// Keeps a picture's labels legible where there is little room. A picture shrinks only until its smallest
// label has leastPixels. Then its narrow layout takes its place if it has one, and otherwise it scrolls.
// A picture with named rows shows a run, and opens at its end, where the outcome is. Any other opens at its start.

import { html, set, svg as shape } from "../../dom.js";
import { marginsOf } from "./margins.js";

const leastPixels = 9;

/**
 * Returns the width in pixels below which a label of a picture would be too small. A picture
 * whose labels are too small from the start needs its own width.
 * @param {SVGSVGElement} svg is in the document
 */
const leastWidthOf = (svg) => {
  const declared = svg.width.baseVal,
    own = declared.unitType === SVGLength.SVG_LENGTHTYPE_PERCENTAGE ? 0 : declared.value,
    scale = svg.getScreenCTM();
  let smallest = Infinity; // in the units of the viewBox
  for (const text of svg.querySelectorAll("text")) {
    const matrix = text.getScreenCTM();
    if (!matrix || !scale || !text.textContent?.trim()) continue;
    const factor = Math.hypot(matrix.c, matrix.d) / Math.hypot(scale.c, scale.d);
    smallest = Math.min(smallest, factor * parseFloat(getComputedStyle(text).fontSize));
  }
  return Math.min(own, Math.ceil((svg.viewBox.baseVal.width * leastPixels) / smallest));
};

/**
 * Returns a copy of the labels at the left of a picture's rows, which stays in view while the picture scrolls.
 * @type {(svg: SVGSVGElement, width: number) => HTMLElement}
 */
const rowLabels = (svg, width) => {
  const whole = svg.viewBox.baseVal,
    xOf = (/** @type {Element} */ text) => Number(text.getAttribute("x")),
    ends = [...svg.querySelectorAll(':scope > text[text-anchor="end"]:not([transform])')],
    edge = Math.min(...ends.map(xOf)),
    labels = /** @type {SVGTextElement[]} */ (ends.filter((text) => xOf(text) === edge)),
    holder = html("div", { class: "rows", "aria-hidden": "true" });
  if (labels.length < 2 || edge > whole.width / 4) return holder;
  const scale = width / whole.width,
    copy = shape("svg", {
      viewBox: `0 0 ${edge + 3} ${whole.height}`,
      width: (edge + 3) * scale,
      height: whole.height * scale,
      "font-family": svg.getAttribute("font-family") ?? undefined,
    });
  for (const label of labels) {
    const { x, y, width, height } = label.getBBox();
    copy.append(shape("rect", { x: x - 3, y: y - 1, width: width + 6, height: height + 2, rx: 2, fill: "#fff" }));
    copy.append(label.cloneNode(true));
    label.classList.add("copied");
  }
  holder.append(copy);
  return holder;
};

/** @type {(root: HTMLElement, least: number, scrolls: boolean) => void} */
const letScroll = (root, least, scrolls) => {
  if (scrolls === root.classList.contains("scrolls")) return;
  root.classList.toggle("scrolls", scrolls);
  root.style.setProperty("--least-width", `${least}px`);
  set(root, {
    tabindex: scrolls ? 0 : undefined,
    role: scrolls ? "group" : undefined,
    "aria-label": scrolls ? "A wide picture. The arrow keys scroll it." : undefined,
  });
  for (const part of root.querySelectorAll(".more, .rows, .margin")) part.remove();
  if (scrolls) {
    const svg = /** @type {SVGSVGElement} */ (root.firstElementChild),
      rows = rowLabels(svg, least),
      hasNamedRows = [...rows.querySelectorAll("text")].some((label) => /^\p{L}/u.test(label.textContent ?? ""));
    svg.after(rows, ...marginsOf(svg, least / svg.viewBox.baseVal.width));
    root.querySelector(".buttons")?.prepend(html("span", { class: "more" }, "← Scroll sideways →"));
    root.scrollLeft = hasNamedRows ? root.scrollWidth : 0;
  }
  root.onkeydown = (event) => {
    const direction = ["ArrowLeft", "", "ArrowRight"].indexOf(event.key) - 1;
    if (!scrolls || Math.abs(direction) !== 1 || event.altKey || event.metaKey) return;
    root.scrollBy((direction * root.clientWidth) / 3, 0);
    event.preventDefault();
    event.stopPropagation(); // or JupyterLab or a slide would act on the key
  };
};

/** @type {WeakMap<Element, ResizeObserver>} */
const observers = new WeakMap();

/**
 * Keeps the picture in an element legible as long as it is there.
 * @param {Element} place holds the picture in its usual layout
 * @param {((isNarrow: boolean) => void) | undefined} redraw shows one of its layouts, if it has two
 */
export const keepLegible = (place, redraw) => {
  /** @type {{usual?: number, narrow?: number}} */
  const least = {};
  let isNarrow = false;
  const root = () => /** @type {HTMLElement | null} */ (place.querySelector(":scope > .faultline-picture"));
  const measure = () => leastWidthOf(/** @type {SVGSVGElement} */ (root()?.firstElementChild));
  const fit = () => {
    if (!place.clientWidth || !root()) return;
    const { paddingLeft, paddingRight } = getComputedStyle(place),
      room = place.clientWidth - Math.ceil(parseFloat(paddingLeft) + parseFloat(paddingRight));
    const usual = /** @type {SVGSVGElement} */ (root()?.firstElementChild);
    if (least.usual === undefined && usual.clientWidth < room) return; // it has not shrunk
    least.usual ??= measure();
    if (redraw && isNarrow !== room < least.usual) {
      isNarrow = !isNarrow;
      redraw(isNarrow);
    }
    const needed = isNarrow ? (least.narrow ??= measure()) : least.usual;
    letScroll(/** @type {HTMLElement} */ (root()), needed, room < needed);
  };
  observers.get(place)?.disconnect();
  // Changing the height within the observer's callback would be reported as an error.
  const observer = new ResizeObserver(() => requestAnimationFrame(fit));
  observers.set(place, observer);
  observer.observe(place);
  fit();
};
