// The title, the notes and the legend of a picture that scrolls. They are copied into text that
// wraps and stays in view, and the copies cover the originals.

import { html, svg as shape } from "../../dom.js";

// Package chart begins these texts within `indent` of the left edge, or draws a key before them.
// The lengths are in the units of the viewBox.
const indent = 24,
  keyWidth = 30,
  keyHeight = 16,
  slack = 5; // by which a key may exceed its box

/** @typedef {{ text: SVGTextElement, key: SVGGraphicsElement[] }} Line */

/** Returns the box in which a text has its key. @param {SVGTextElement} text */
const keyBoxOf = (text) => {
  const { x, y, height } = text.getBBox();
  return new DOMRect(x - keyWidth, y + (height - keyHeight) / 2, keyWidth, keyHeight);
};

/** Returns the shapes that are drawn just before a text and lie in its key's box. @param {SVGTextElement} text */
const keyOf = (text) => {
  const box = keyBoxOf(text),
    key = [];
  for (let part = text.previousElementSibling; part instanceof SVGPathElement; part = part.previousElementSibling) {
    const { x, y, width, height } = part.getBBox();
    if (x < box.left - slack || x + width > box.right + slack || y < box.top - slack || y + height > box.bottom + slack)
      break;
    key.unshift(part);
  }
  return key;
};

/** Returns lines as HTML, in which the lines of one paragraph are joined. @type {(lines: Line[], scale: number) => HTMLElement[]} */
const paragraphsOf = (lines, scale) => {
  /** @type {HTMLElement[]} */
  const paragraphs = [];
  lines.forEach(({ text, key }, i) => {
    const continues = ["x", "font-size"].every(
      (name) => text.getAttribute(name) === lines[i - 1]?.text.getAttribute(name),
    );
    if (continues && key.length === 0) return paragraphs.at(-1)?.append(" ", text.textContent ?? "");
    const paragraph = html("div", { class: key.length > 0 ? "key" : undefined }, text.textContent ?? "");
    paragraph.style.fontSize = `${parseFloat(getComputedStyle(text).fontSize) * scale}px`;
    paragraph.style.fontWeight = getComputedStyle(text).fontWeight;
    if (key.length > 0) {
      const { x, y, width, height } = keyBoxOf(text),
        copy = shape("svg", { viewBox: `${x} ${y} ${width} ${height}`, width: width * scale, height: height * scale });
      copy.append(...key.map((part) => part.cloneNode()));
      paragraph.prepend(copy);
    }
    paragraphs.push(paragraph);
  });
  return paragraphs;
};

/**
 * Returns copies of the texts above and below a picture's body.
 * @param {SVGSVGElement} svg is in the document, and is not zoomed
 * @param {number} scale is the number of pixels in a unit of its viewBox
 */
export const marginsOf = (svg, scale) => {
  // The first shape is the background. Groups hold only what can be pointed at.
  const parts = /** @type {SVGGraphicsElement[]} */ (
    [...svg.querySelectorAll(":scope > :is(path, text, image)")].slice(1)
  );
  const lines = parts
    .filter((part) => part instanceof SVGTextElement)
    .filter((text) => !text.matches("[text-anchor], [transform]"))
    .map((text) => ({ text, key: keyOf(text) }))
    .filter(({ text, key }) => key.length > 0 || text.getBBox().x < indent);
  /** @type {Set<Element>} */
  const copied = new Set(lines.flatMap(({ text, key }) => [text, ...key])),
    body = parts.filter((part) => !copied.has(part) && !part.matches("[transform]")).map((part) => part.getBBox()),
    top = Math.min(...body.map((box) => box.y)),
    bottom = Math.max(...body.map((box) => box.y + box.height)),
    middleOf = (/** @type {Line} */ line) => keyBoxOf(line.text).y + keyHeight / 2;
  lines.sort((a, b) => middleOf(a) - middleOf(b));
  /** @type {(side: string, chosen: Line[], covered: number) => HTMLElement[]} */
  const margin = (side, chosen, covered) => {
    if (chosen.length === 0 || body.length === 0) return [];
    const holder = html("div", { class: `margin ${side}`, "aria-hidden": "true" }, ...paragraphsOf(chosen, scale));
    holder.style.setProperty("--covered", `${covered * scale}px`);
    return [holder];
  };
  const above = lines.filter((line) => middleOf(line) < top),
    below = lines.filter((line) => middleOf(line) > bottom),
    edges = (/** @type {Line[]} */ chosen) =>
      chosen.map(({ text }) => text.getBBox()).flatMap(({ y, height }) => [y - 3, y + height + 3]);
  return [
    ...margin("above", above, Math.min(top, Math.max(...edges(above)))),
    ...margin("below", below, svg.viewBox.baseVal.height - Math.max(bottom, Math.min(...edges(below)))),
  ];
};
