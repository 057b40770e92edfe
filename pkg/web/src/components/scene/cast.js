// The drawings of a scene's actors, and the colours of its words. Colours come from the style sheet.

import { html, svg } from "../../dom.js";

/** @import { Actor } from "./types.js" */

/** @type {(d: string, style: string) => SVGElement} */
const path = (d, style) => svg("path", { d, class: style });

const dots = "M-6-2v2M6-2v2";

/** @type {Record<string, string>} */
const faces = {
  "": `${dots}M-4 7h8`,
  happy: `${dots}M-5 5q5 6 10 0`,
  leader: `${dots}M-5 5q5 6 10 0`,
  sad: `${dots}M-5 9q5-6 10 0`,
  slow: "M-9-1q3 3 6 0M3-1q3 3 6 0M-2 7h4",
  lying: "M-6 0v1M6 0v1M-10-6l7 3M10-6l-7 3M-5 7q6 3 11-3",
  crashed: "M-9-4l5 5m0-5l-5 5M4-4l5 5m0-5l-5 5M-4 8h8",
};

/** @type {Record<string, string>} a second cue beside the colour */
const hair = {
  ochre: "M-13-9a13 13 0 0 1 26 0l3 13-6-2-1-13q-9 2-17-2l-2 15-6 2z",
  magenta: "M-13-9a13 13 0 0 1 26 0q-10-1-13-7-3 6-13 7zM9-21a5 5 0 1 1 5 5z",
  "": "M-13-9a13 13 0 0 1 26 0q-13-8-26 0z",
};

/** @type {(mood: string, top: number) => SVGElement[]} */
const headwear = (mood, top) =>
  mood === "leader"
    ? [path(`M-10 ${top}l-2-11 6 4 6-8 6 8 6-4-2 11z`, "fs-gold")]
    : mood === "lying"
      ? [path(`M-15 ${top + 4}l-2-13 10 9zM15 ${top + 4}l2-13-10 9z`, "fs-solid")]
      : mood === "slow"
        ? [path(`M19 ${top - 2}h5l-5 6h5M27 ${top - 9}h6l-6 7h6`, "fs-line")]
        : [];

/** @type {(face: SVGElement, colour: string) => SVGElement[]} */
const person = (face, colour) => [
  path("M-16 24q0-19 16-19t16 19z", "fs-filled"),
  svg("circle", { cy: -8, r: 13, class: "fs-case" }),
  path(hair[colour] ?? hair[""], "fs-filled"),
  svg("g", { transform: "translate(0 -7) scale(.72)" }, face),
];

/** @type {(face: SVGElement) => SVGElement[]} */
const computer = (face) => [
  svg("rect", { x: -23, y: -20, width: 46, height: 43, rx: 9, class: "fs-case" }),
  svg("rect", { x: -18, y: -15, width: 36, height: 29, rx: 5, class: "fs-screen" }),
  svg("g", { transform: "translate(0 -2)" }, face),
  path("M14 18.5h2", "fs-line"),
];

/** @type {(seconds: number) => SVGElement[]} The wedge reaches from the top of the dial to the second hand. */
const clock = (seconds) => {
  const angle = (Math.PI * (seconds % 60)) / 30,
    tip = `${(21 * Math.sin(angle)).toFixed(1)} ${(-21 * Math.cos(angle)).toFixed(1)}`;
  return [
    svg("circle", { r: 24, class: "fs-case" }),
    path("M0-24v4M24 0h-4M0 24v-4M-24 0h4", "fs-line"),
    path(`M0 0V-21A21 21 0 ${Number(Math.abs(angle) > Math.PI)} ${Number(angle > 0)} ${tip}z`, "fs-filled"),
  ];
};

/** @type {(coins: number) => SVGElement[]} One coin faces the reader, and more are stacked. */
const money = (coins) =>
  coins === 1
    ? [9, 4.5].map((r) => svg("circle", { cx: 21, cy: 15, r, class: "fs-gold" }))
    : Array.from({ length: Math.min(coins, 12) }, (_, i) =>
        svg("rect", { x: 24 + (i % 2), y: 19 - 4.5 * i, width: 15, height: 4.5, rx: 2, class: "fs-gold" }),
      );

/**
 * Draws a computer, a person or a clock.
 * @type {(actor: Actor, colour: string, crashed: boolean) => SVGElement}
 */
export const figure = ({ kind, mood = "", coins = 0, hand = 0 }, colour, crashed) => {
  const face = path(faces[crashed ? "crashed" : Object.hasOwn(faces, mood) ? mood : ""], "fs-face");
  return svg(
    "svg",
    { viewBox: "-25 -25 50 50", class: "fs-figure", "aria-hidden": "true" },
    svg("circle", { class: "fs-timer", r: 33, pathLength: 100, transform: "rotate(-90)" }),
    ...(kind === "person" ? person(face, colour) : kind === "clock" ? clock(hand) : computer(face)),
    ...(crashed ? [] : headwear(mood, -20)),
    ...money(coins),
  );
};

export const envelope = () =>
  svg(
    "svg",
    { viewBox: "-14 -11 28 22", "aria-hidden": "true" },
    svg("rect", { x: -13, y: -10, width: 26, height: 20, rx: 3, class: "fs-filled" }),
    path("M-9-6l9 8 9-8", "fs-flap"),
  );

/** The words that have a colour. */
export class Palette {
  /** @param {Record<string, string>} [colours] by word, besides those of the usual cast */
  constructor(colours) {
    this.colours = new Map(
      Object.entries({ Alice: "ochre", Bob: "blue", Carol: "magenta", Dave: "purple", ...colours }),
    );
    const words = [...this.colours.keys()].map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
    this.pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${words.join("|")})(?![\\p{L}\\p{N}])`, "u");
  }

  /** Returns the colour of the first such word in the texts, or "". @param {(string | undefined)[]} texts */
  of(...texts) {
    return this.colours.get(this.pattern.exec(texts.join("\n"))?.[1] ?? "") ?? "";
  }

  /** Returns a text with these words in their colours. @param {string} text */
  paint(text) {
    return text
      .split(this.pattern)
      .map((part, i) => (i % 2 ? html("b", { "data-colour": this.colours.get(part) }, part) : part));
  }
}
