// Measures the labels of a stage, and moves them so that none covers another or leaves the stage.
// Labels of messages give way to those of actors, which therefore stand still while messages fly.

import { set } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { grown, isFree, keptInside, nearestRoom } from "./room.js";

/** @import { Box } from "./room.js" */

const speech = ".fs-says";
const signs = '.fs-actor[data-kind="sign"]';

/** The labels of actors, with the most important first. A sign moves as a whole. */
const ranks = [
  `${signs}[role="slider"]`,
  ".fs-awning > span, .fs-drape > span, .fs-area-text",
  ".fs-area-name",
  ".fs-name",
  `${signs}:not([role="slider"])`,
  speech,
];
const drawings = ".fs-actor:not([data-sized], [data-scaled]) .fs-figure";
const edge = 2; // between a label and the edge of the stage, in pixels
const clearance = 8; // that a hidden label needs to come back, so that it does not flicker

export class Labels {
  #floor;
  /** @type {WeakMap<Element, [number, number]>} how far each label is from its own place */ #shifts = new WeakMap();
  /** @type {WeakMap<Element, number>} the side of its message that each label has taken */ #sides = new WeakMap();
  /** @type {Box[]} */ #taken = [];
  /** @type {Box[]} */ #drawings = [];

  /** @param {HTMLElement} floor */
  constructor(floor) {
    this.#floor = floor;
  }

  /** Returns the room on the stage, and a function that gives the box of an element without its shift. */
  #survey() {
    const { left, top, width, height } = this.#floor.getBoundingClientRect(),
      scale = width / this.#floor.offsetWidth; // a slide is scaled as a whole
    const measure = (/** @type {Element} */ element) => {
      const box = element.getBoundingClientRect(),
        [dx, dy] = this.#shifts.get(element) ?? [0, 0];
      return {
        x: (box.left - left) / scale - dx,
        y: (box.top - top) / scale - dy,
        width: box.width / scale,
        height: box.height / scale,
      };
    };
    return width > 0
      ? { frame: grown({ x: 0, y: 0, width: width / scale, height: height / scale }, -edge), measure }
      : undefined;
  }

  /** @param {string} selector */
  #withText(selector) {
    const found = /** @type {NodeListOf<HTMLElement>} */ (this.#floor.querySelectorAll(selector));
    return [...found].filter((element) => element.textContent);
  }

  /** Moves a label from its own place to a box, or hides it. @type {(label: HTMLElement, home: Box, box?: Box) => void} */
  #move(label, home, box) {
    set(label, { "data-covered": !box });
    if (!box) return;
    const [dx, dy] = [Math.round(box.x - home.x), Math.round(box.y - home.y)];
    this.#shifts.set(label, [dx, dy]);
    label.style.transform = dx || dy ? `translate(${dx}px, ${dy}px)` : "";
    if (!label.matches(speech)) return;
    const reach = Math.max(home.width / 2 - 12, 0);
    label.style.setProperty("--fs-tail", `${Math.round(clamp(-dx, -reach, reach))}px`);
  }

  placeActors() {
    const { frame, measure } = this.#survey() ?? {};
    if (!frame || !measure) return;
    // Everything is measured before anything moves, so that the browser lays the page out only once.
    const labels = ranks.flatMap((selector) =>
      this.#withText(selector).map((label) => {
        const box = measure(label),
          isBare = !label.matches(`${speech}, ${signs}:not([data-small])`);
        return { label, home: isBare ? grown(box, 0, -2) : box }; // a line is higher than its letters
      }),
    );
    const figures = [...this.#floor.querySelectorAll(drawings)].map((figure) => {
      const box = measure(figure);
      return { actor: figure.closest(".fs-actor"), box, core: grown(box, -0.2 * box.width) };
    });
    this.#drawings = figures.map(({ box }) => box);
    this.#taken = [];
    for (const { label, home } of labels) {
      const [dx, dy] = this.#shifts.get(label) ?? [0, 0],
        previous = { ...home, x: home.x + dx, y: home.y + dy },
        avoided = figures.filter(({ actor }) => actor?.contains(label) || label.matches(`${speech}, ${signs}`)),
        box = nearestRoom(home, [...this.#taken, ...avoided.map(({ core }) => core)], frame, previous);
      this.#move(label, home, box);
      if (box) this.#taken.push(box);
    }
  }

  /** A message's label keeps its side for as long as there is room. If no side has any, it is hidden. */
  placeMessages() {
    const shown = this.#withText(".fs-message[data-short] > span, :not([data-many]) > .fs-message > span"),
      { frame, measure } = (shown.length > 0 && this.#survey()) || {};
    if (!frame || !measure) return;
    const taken = [...this.#taken],
      labels = shown.map((label) => ({
        label,
        home: measure(label),
        message: measure(/** @type {Element} */ (label.parentElement)),
      }));
    for (const { label, home, message } of labels) {
      const isWrittenOn = label.parentElement?.hasAttribute("data-short"),
        margin = label.hasAttribute("data-covered") ? clearance : 0,
        sides = (isWrittenOn ? [home] : sidesOf(home, message)).map((box) => keptInside(box, frame)),
        order = [this.#sides.get(label) ?? 0, ...sides.keys()],
        others = labels.filter((other) => other.label !== label).map((other) => grown(other.message, -14)),
        obstacles = isWrittenOn ? taken : [...taken, ...this.#drawings, ...others],
        side = order.find((i) => isFree(grown(sides[i], margin), obstacles));
      this.#move(label, home, side === undefined ? undefined : sides[side]);
      if (side === undefined) continue;
      this.#sides.set(label, side);
      taken.push(sides[side]);
    }
  }
}

/** @type {(home: Box, message: Box) => Box[]} Returns a label's own place, the opposite one, and those left and right. */
const sidesOf = (home, message) => {
  const carrier = grown(message, -10), // a message has a margin for the reader's finger
    middle = carrier.y + (carrier.height - home.height) / 2;
  return [
    home,
    { ...home, y: 2 * middle - home.y },
    { ...home, x: carrier.x + carrier.width, y: middle },
    { ...home, x: carrier.x - home.width, y: middle },
  ];
};
