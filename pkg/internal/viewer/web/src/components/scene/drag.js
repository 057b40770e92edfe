// Dragging: an actor along its track, and a block to another place in its row. Both move
// sideways only, so a finger can still scroll the page.

import { set } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { withKind } from "./touch.js";

/** @import { Slider } from "./touch.js" */

const slop = 5; // a pointer that moves by fewer pixels has clicked

/**
 * Follows a pointer until it is released or the browser takes it for scrolling.
 * @param {HTMLElement} element
 * @param {PointerEvent} down
 * @param {(dx: number) => void} move
 * @param {(how: "click" | "drop" | "cancel") => void} end
 */
const follow = (element, down, move, end) => {
  if (down.button !== 0 || element.hasAttribute("data-held")) return;
  let moved = false;
  element.setPointerCapture(down.pointerId);
  element.onpointermove = ({ clientX }) => {
    moved ||= Math.abs(clientX - down.clientX) >= slop;
    set(element, { "data-held": moved });
    if (moved) move(clientX - down.clientX);
  };
  element.onpointerup = element.onpointercancel = ({ type }) => {
    element.onpointermove = element.onpointerup = element.onpointercancel = null;
    set(element, { "data-held": false });
    end(type === "pointercancel" ? "cancel" : moved ? "drop" : "click");
  };
};

/** @type {Record<string, number | undefined>} */
const arrowSteps = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };
/** @type {Record<string, number | undefined>} */
const jumpSteps = { PageDown: -3, PageUp: 3, Home: -Infinity, End: Infinity };

/**
 * Handles a slider's keys. The direction is -1 if the values grow to the left, which reverses only the arrows.
 * @type {(element: HTMLElement, direction: number, step: (by: number) => void) => void}
 */
const onSliderKeys = (element, direction, step) => {
  element.onkeydown = (event) => {
    const by = jumpSteps[event.key] ?? direction * (arrowSteps[event.key] ?? 0);
    if (!by) return;
    event.preventDefault();
    event.stopPropagation();
    step(by);
  };
};

/**
 * Makes an actor the handle of a control. A click moves it to the next option.
 * @param {HTMLElement} element
 * @param {[number, number]} track
 * @param {Slider} slider
 * @param {(x: number | undefined) => void} hold shows the actor at a place, or where its scene has it
 */
export const offerTrack = (element, [from, to], slider, hold) => {
  const { label, options } = slider,
    last = options.length - 1;
  set(element, {
    role: "slider",
    tabindex: 0,
    title: `${label}: drag sideways`,
    "aria-hidden": false,
    "aria-label": withKind(element, label),
    "aria-valuemin": 0,
    "aria-valuemax": last,
    "aria-valuenow": slider.chosen(),
    "aria-valuetext": options[slider.chosen()],
  });
  element.onclick = null;
  onSliderKeys(element, Math.sign(to - from), (by) => slider.choose(options[clamp(slider.chosen() + by, 0, last)]));
  element.onpointerdown = (down) => {
    const width = element.offsetParent?.clientWidth ?? 1;
    const start = slider.chosen() / last;
    let work = Promise.resolve();
    follow(
      element,
      down,
      (dx) => {
        const share = clamp(start + (100 * dx) / width / (to - from), 0, 1),
          index = Math.round(share * last);
        hold(from + share * (to - from));
        if (index !== slider.chosen()) work = slider.choose(options[index]);
      },
      (how) => {
        if (how === "click") slider.choose(options[(slider.chosen() + 1) % options.length]);
        work.then(() => element.hasAttribute("data-held") || hold(undefined));
      },
    );
  };
};

/**
 * Returns a text in which one letter has moved to another place.
 * @type {(order: string, from: number, to: number) => string}
 */
export const reordered = (order, from, to) => {
  const letters = [...order];
  letters.splice(clamp(to, 0, letters.length - 1), 0, ...letters.splice(from, 1));
  return letters.join("");
};

/**
 * Lets the reader drag a block to another place in its row. A click puts it first, or second if it is first.
 * @type {(element: HTMLElement, index: number, slider: Slider) => void}
 */
export const offerOrder = (element, index, slider) => {
  const moveTo = (/** @type {number} */ place) => {
    const order = reordered(slider.options[slider.chosen()], index, place);
    if (slider.options.indexOf(order) !== slider.chosen() && slider.options.includes(order)) slider.choose(order);
  };
  set(element, { role: "button", tabindex: 0, title: "Drag it, or move it with the arrow keys", "data-movable": true });
  set(element, { "aria-hidden": false, "aria-label": `Move “${element.textContent}” with the arrow keys` });
  element.onclick = null;
  onSliderKeys(element, 1, (by) => moveTo(index + by));
  element.onpointerdown = (down) => {
    let distance = 0;
    follow(
      element,
      down,
      (dx) => (element.style.translate = `${(distance = dx)}px -4px`),
      (how) => {
        element.style.translate = "";
        if (how === "click") moveTo(index === 0 ? 1 : 0);
        if (how === "drop") moveTo(index + Math.round(distance / (element.offsetWidth + 10)));
      },
    );
  };
};
