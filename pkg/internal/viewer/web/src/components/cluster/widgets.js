// The small pieces of which the parts of the viewer are made.

import { html, set, setText, svg } from "../../dom.js";

/** @type {WeakMap<Element, Map<string, Element>>} */
const children = new WeakMap();

/**
 * Makes the parent's children show the items. An element is reused for as long as its
 * key stays, so that it keeps the focus and can be clicked while the run plays.
 * @template T
 * @template {Element} E
 * @param {Element} parent
 * @param {T[]} items
 * @param {(item: T) => string} keyOf
 * @param {(item: T) => E} create
 * @param {(element: E, item: T) => void} [update]
 */
export const list = (parent, items, keyOf, create, update) => {
  const old = children.get(parent) ?? new Map(),
    wanted = new Map(items.map((item) => [keyOf(item), item]));
  for (const [key, element] of old) {
    if (wanted.has(key)) continue;
    if (element.contains(document.activeElement))
      /** @type {HTMLElement | null} */ (parent.closest("[tabindex]"))?.focus({ preventScroll: true });
    element.remove();
    old.delete(key);
  }
  let next = parent.firstChild;
  for (const [key, item] of wanted) {
    const element = /** @type {E} */ (old.get(key) ?? create(item));
    old.set(key, element);
    update?.(element, item);
    if (element === next) next = element.nextSibling;
    else parent.insertBefore(element, next);
  }
  children.set(parent, old);
};

/**
 * A choice with `once` takes a double click for one click.
 * @typedef {{ key?: string, label: string, act: () => void, title?: string, tone?: string,
 *   pressed?: boolean, disabled?: boolean, once?: boolean }} Choice
 */

/** @type {(parent: Element, choices: Choice[]) => void} Shows a button for each choice. */
export const buttons = (parent, choices) =>
  list(
    parent,
    choices,
    (c) => c.key ?? c.label,
    () => html("button", { type: "button" }),
    (element, c) => {
      setText(element, c.label);
      set(element, {
        title: c.title,
        "data-tone": c.tone,
        "aria-pressed": c.pressed?.toString(),
        disabled: c.disabled,
      });
      element.onclick = ({ detail }) => {
        if (!c.once || detail < 2) c.act();
      };
    },
  );

/**
 * Makes an element act like a button. A screen reader's click, which has no click count, is taken for a key.
 * @type {(element: SVGElement, act: (byKey: boolean) => void) => void}
 */
export const onActivate = (element, act) => {
  element.addEventListener("click", ({ detail }) => act(detail === 0));
  element.addEventListener("keydown", (event) => {
    if (event.shiftKey || event.ctrlKey || (event.key !== "Enter" && event.key !== " ")) return;
    event.preventDefault();
    event.stopPropagation();
    act(true);
  });
};

const icons = {
  play: "M4 2l10 6-10 6z",
  pause: "M3 2h4v12H3zM9 2h4v12H9z",
  start: "M1 3h2v10H1zM9 3v10L3 8zM15 3v10L9 8z",
  back: "M3 3h2v10H3zM13 3v10L5 8z",
  forward: "M11 3h2v10h-2zM3 3v10l8-5z",
  expand: "M1 1h6v2H3v4H1zM9 1h6v6h-2V3H9zM1 9h2v4h4v2H1zM13 9h2v6H9v-2h4z",
};

/** @type {(name: keyof typeof icons) => SVGElement} */
export const icon = (name) =>
  svg("svg", { viewBox: "0 0 16 16", class: "fc-icon", "aria-hidden": "true" }, svg("path", { d: icons[name] }));

/** @type {(kind: import("./types.js").Kind) => SVGElement} Returns the marker of a kind of message. */
export const marker = (kind) =>
  svg(
    "svg",
    { viewBox: "-1.6 -1.6 3.2 3.2", class: "fc-marker", "data-colour": kind.colour, "aria-hidden": "true" },
    svg("path", { d: kind.shape }),
  );

/** @type {CanvasRenderingContext2D | undefined} is made at its first use, since unit tests have no document */
let ruler;

/** @type {(text: string, size: number, bold?: boolean) => number} Measures a text in the font of viewer.css, without a layout. */
export const textWidth = (text, size, bold) => {
  ruler ??= /** @type {CanvasRenderingContext2D} */ (html("canvas").getContext("2d"));
  ruler.font = `${bold ? 650 : 400} 20px system-ui, "Liberation Sans", Arial, sans-serif`;
  return (ruler.measureText(text).width * size) / 20;
};
