// The faces, moods and coins of a scene's actors, and the colours of its words.

import { html, svg } from "../../dom.js";
import { splitAtWords } from "../../browser/words.js";
import { clamp } from "../cluster/units.js";
import { carriers, character, drawings, path } from "./drawings.js";
import { hasSize, shapeParts } from "./shapes.js";

/** @import { Actor, Placed } from "./types.js" */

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

/** @type {(mood: string, top: number) => SVGElement[]} */
export const headwear = (mood, top) =>
  mood === "leader"
    ? [path(`M-10 ${top}l-2-11 6 4 6-8 6 8 6-4-2 11z`, "fs-gold")]
    : mood === "lying"
      ? [path(`M-15 ${top + 4}l-2-13 10 9zM15 ${top + 4}l2-13-10 9z`, "fs-solid")]
      : mood === "slow"
        ? [path(`M19 ${top - 2}h5l-5 6h5M27 ${top - 9}h6l-6 7h6`, "fs-line")]
        : [];

const smoke = () => path("M-3-24a5 5 0 0 1-1-10 7 7 0 0 1 13-2 6 6 0 0 1 0 12zM13-40a3 3 0 1 1 .1 0z", "fs-steel");

/** @type {(coins: number) => SVGElement[]} Up to three coins face the reader, and more are stacked. */
const money = (coins) =>
  coins <= 3
    ? Array.from({ length: coins }, (_, i) =>
        [9, 4.5].map((r) => svg("circle", { cx: 21 + 3 * i, cy: 15 - 12 * i, r, class: "fs-gold" })),
      ).flat()
    : Array.from({ length: Math.min(coins, 12) }, (_, i) =>
        svg("rect", { x: 24 + (i % 2), y: 19 - 4.5 * i, width: 15, height: 4.5, rx: 2, class: "fs-gold" }),
      );

const characters = ["Alice", "Bob", "Carol", "Dave"];

/** @type {(actor: Actor) => boolean} A thing that only bears such a name, like a clock, stays a thing. */
const isCharacter = ({ name = "", kind = "" }) =>
  characters.includes(name) && ["", "person", "general", "miner", "phone", "bank"].includes(kind);

/** @type {(actor: Actor) => string | undefined} The four characters are people, whatever they work as. */
export const kindOf = (actor) => (isCharacter(actor) && actor.kind !== "general" ? "person" : actor.kind);

/**
 * A character's colour follows from its name alone, and no person takes that of somebody it speaks of.
 * @type {(actor: Actor, palette: Palette) => string}
 */
export const colourOf = (actor, palette) => {
  if (isCharacter(actor)) return palette.of(actor.name);
  if (actor.by) return palette.of(actor.by);
  return actor.kind === "person" ? palette.of(actor.name) : palette.of(actor.says, actor.name);
};

/**
 * Returns the shapes of an actor that is neither a sign nor an area.
 * @type {(actor: Actor, crashed: boolean) => SVGElement[]}
 */
export const figureParts = (actor, crashed) => {
  const { name = "", kind = "", mood = "", coins = 0, hand = 0 } = actor,
    face = path(faces[crashed ? "crashed" : Object.hasOwn(faces, mood) ? mood : ""], "fs-face"),
    look = { face, name, mood, hand, hasHeadwear: !crashed && ["leader", "lying"].includes(mood) };
  return [
    ...(isCharacter(actor) ? character(kind, look) : drawings[Object.hasOwn(drawings, kind) ? kind : ""](look)),
    ...(crashed ? [smoke()] : headwear(mood, -20)),
    ...(kind === "coin" && mood === "sad" ? [path("M-16-16l32 32m0-32l-32 32", "fs-cross")] : []),
    ...money(coins),
  ];
};

/** @type {(actor: Actor, crashed: boolean) => SVGElement} Draws those shapes, and a ring for a timer. */
const figure = (actor, crashed) =>
  svg(
    "svg",
    { viewBox: "-25 -25 50 50", preserveAspectRatio: "none", class: "fs-figure fs-drawing", "aria-hidden": "true" },
    svg("circle", { class: "fs-timer", r: 33, pathLength: 100, transform: "rotate(-90)" }),
    ...figureParts(actor, crashed),
  );

/** @type {(actor: Placed, palette: Palette, colour: string, crashed: boolean) => (Element | string)[]} Draws an actor with its labels. */
export const partsOf = (actor, palette, colour, crashed) => {
  const { name = "", says, kind, votes = 0, needs = 0 } = actor;
  const dots = Array.from({ length: clamp(needs, 0, 9) }, (_, i) => html("i", { "data-filled": i < votes }));
  if (kind === "line") {
    const [x, y, w, h] = [actor.x, actor.y, actor.w, actor.h].map((n) => Number(n ?? 0)),
      frame = { viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": "true" };
    return [svg("svg", frame, svg("path", { d: `M${x} ${y}l${w} ${h}` }))];
  }
  if (hasSize(actor)) return shapeParts(actor);
  if (kind === "sign")
    return [html("span", { class: "fs-sign" }, says ?? name, html("span", { class: "fs-votes" }, ...dots))];
  return [
    ...(says && !crashed
      ? [
          html(
            "span",
            {
              class: "fs-says",
              "data-colour": palette.of(says) || (kindOf(actor) === "person" ? colour : ""),
              "data-high": ["leader", "lying"].includes(actor.mood ?? "") || ["miner", "general"].includes(kind ?? ""),
            },
            says,
          ),
        ]
      : []),
    figure(actor, crashed),
    " ", // or the two labels would be read as one word
    html("span", { class: "fs-name" }, name, ...(crashed ? [] : [html("span", { class: "fs-votes" }, ...dots)])),
  ];
};

/** @type {(kind: string) => SVGElement} Draws a message. */
export const carrier = (kind) =>
  svg(
    "svg",
    { viewBox: "-14 -11 28 22", class: "fs-drawing", "aria-hidden": "true" },
    ...carriers[Object.hasOwn(carriers, kind) ? kind : ""](),
  );

/** The words that have a colour. */
export class Palette {
  /** @param {Record<string, string>} [colours] by word, besides those of the usual cast */
  constructor(colours) {
    this.colours = new Map(
      Object.entries({ Alice: "ochre", Bob: "blue", Carol: "magenta", Dave: "purple", ...colours }),
    );
    const words = [...this.colours.keys()].map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
    this.pattern = new RegExp(`(?:${words.join("|")})(?![\\p{L}\\p{N}])`, "u");
  }

  /** Returns the colour of the first such word in the texts, or "". @param {(string | undefined)[]} texts */
  of(...texts) {
    return this.colours.get(splitAtWords(texts.join("\n"), this.pattern)[1] ?? "") ?? "";
  }

  /** Returns a text with these words in their colours. @param {string} text */
  paint(text) {
    return splitAtWords(text, this.pattern).map((part, i) =>
      i % 2 ? html("b", { "data-colour": this.colours.get(part) }, part) : part,
    );
  }
}
