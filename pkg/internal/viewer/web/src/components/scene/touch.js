// What the things on a stage have in common: they can be touched, and they keep their elements.

import { html, set } from "../../dom.js";
import { list } from "../cluster/widgets.js";

/** @import { Flight } from "../cluster/types.js" */
/** @import { Actor } from "./types.js" */

/**
 * What the reader can do on the stage. Each function returns nothing for a thing that cannot be touched.
 * @typedef {{label: string, act: () => void}} Action
 * @typedef {{label: string, options: string[], chosen: () => number, choose: (option: string) => Promise<void>}} Slider
 * @typedef {object} Touch
 * @property {(control: string | undefined) => Slider | undefined} slider
 * @property {(id: number, actor: Actor) => Action | undefined} actor
 * @property {(control: string | undefined, option?: string) => Action | undefined} control
 * @property {(flight: Flight) => Action | undefined} flight
 */

/**
 * Returns a label followed by the texts on a thing, which a screen reader or voice control would otherwise miss.
 * @type {(element: Element, label: string) => string}
 */
export const nameFor = (element, label) => {
  const text = [...element.querySelectorAll("span")]
    .filter((span) => span.firstChild instanceof Text)
    .map((span) => span.textContent)
    .join(" ");
  return label.toLowerCase().includes(text.toLowerCase()) ? label : `${label}. It reads: ${text}`;
};

/** @type {(element: HTMLElement, label: string) => string} Adds what the thing is, because a goal may say "Drag the sun". */
export const withKind = ({ dataset: { kind } }, label) =>
  !kind || kind === "person" || label.includes(kind) ? label : `${label} (the ${kind})`;

/**
 * Makes an element a button, or a plain thing again, which a screen reader finds in the stage's description instead.
 * @type {(element: HTMLElement, action: Action | undefined) => void}
 */
export const offer = (element, action) => {
  if (!action && element === document.activeElement)
    /** @type {HTMLElement | null} */ (element.closest(".faultline-scene"))?.focus({ preventScroll: true });
  set(element, { role: action && "button", tabindex: action && 0, title: action?.label });
  set(element, {
    "aria-label": action && nameFor(element, withKind(element, action.label)),
    "aria-hidden": !action && "true",
  });
  element.onclick = action?.act ?? null;
  element.onpointerdown = null;
  element.onkeydown = (event) => {
    if (!action || event.shiftKey || event.ctrlKey || !["Enter", " "].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    action.act();
  };
};

/** @type {(element: Element, value: unknown, make: () => (Node | string)[]) => void} Refills an element if the value has changed. */
export const refill = (element, value, make) =>
  list(element, [JSON.stringify(value)], String, () => html("span", { class: "fs-content" }, ...make()));
