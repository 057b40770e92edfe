// The scenery behind a scene's actors. It is 760 by 370, and is cropped to the stage. Its
// colours, which come from the style sheet, are pale so that texts stay readable.

import { svg } from "../../dom.js";
import { path } from "./drawings.js";

/** @type {(count: number, draw: (i: number) => string) => string} */
const repeat = (count, draw) => Array.from({ length: count }, (_, i) => draw(i)).join("");

/** @type {(count: number, top: number, shape: string) => string} Spreads a shape below a height, in no visible order. */
const scatter = (count, top, shape) =>
  repeat(count, (i) => `M${(i * 293 + 31) % 760} ${top + ((i * i * 37 + i * 61) % (365 - top))}${shape}`);

/** @type {(...places: [number, number][]) => SVGElement} */
const clouds = (...places) =>
  path(
    places.map(([x, y]) => `M${x} ${y}a9 9 0 0 1 3-18 15 15 0 0 1 28-4 11 11 0 0 1 17 6 8 8 0 0 1 0 16z`).join(""),
    "fs-light",
  );

const ground = () => path("M0 96h760v274H0z", "fs-land");

/** @type {(i: number) => number} The height of a roof. */
const roof = (i) => 44 + ((i * 17) % 31);

/** @type {(i: number) => string} */
const house = (i) => `M${i * 56 - 8} 96V${roof(i) + 6}${i % 3 ? "h46" : "l23-14 23 14"}V96z`;

/** @type {Record<string, () => SVGElement[]>} by the names that pkg/nb/scene.go lists */
const backdrops = {
  town: () => [
    clouds([96, 34], [612, 28]),
    path(
      repeat(20, (i) => `M${i * 39} 96V${roof(i + 3) - 14}h30V96z`),
      "fs-far",
    ),
    ...["fs-brick", "fs-near", "fs-plaster", "fs-near"].map((style, first) =>
      path(
        repeat(14, (i) => (i % 4 === first ? house(i) : "")),
        style,
      ),
    ),
    path(
      repeat(14, (i) => repeat(3, (k) => `M${i * 56 + k * 12} ${roof(i) + 12}h6v7h-6z`)),
      "fs-light",
    ),
    ground(),
    path(`M0 103h760${scatter(34, 120, "h22m-8 7h20")}`, "fs-texture"),
  ],
  country: () => [
    clouds([70, 32], [330, 26], [650, 36]),
    path("M0 96V70l70-34 60 30 60-18 90 40 100-30 70 22 90-48 80 40 60-22 80 30v16z", "fs-far"),
    path("M0 96V80q90-22 190 4t210-4 200 2 160-8v22z", "fs-near"),
    path(
      repeat(9, (i) => `M${(i * 197 + 24) % 760} 96v-6h-7l9-${20 + (i % 3) * 4} 9 ${20 + (i % 3) * 4}h-7v6z`),
      "fs-dark",
    ),
    ground(),
    path(scatter(30, 115, "l-3-6m6 6v-8m3 8l3-6"), "fs-texture"),
    path(scatter(19, 131, "m23 0a2.5 2.5 0 1 0 .1 0zm7 4a2 2 0 1 0 .1 0z"), "fs-light"),
  ],
  sea: () => [
    clouds([150, 30], [560, 34]),
    path("M0 52h760v3000H0z", "fs-land"),
    path("M282 52l-4-5h26l-4 5zM290 45V27l-10 18zM293 45V31l8 14z", "fs-dark"),
    // The sea goes on below, because a stage with rows may be taller.
    ...[0, 300, 600].map((down) =>
      svg("g", { transform: `translate(0 ${down})` }, path(scatter(44, 66, "q6 6 12 0 6 6 12 0"), "fs-texture")),
    ),
  ],
  sky: () => [
    clouds([40, 120], [250, 70], [470, 150], [660, 84]),
    path("M0 370v-62q110-36 220-8t250-14 290 6v78z", "fs-far"),
    path("M0 330h760v40H0z", "fs-land"),
  ],
  mine: () => [
    ground(),
    path(
      `M0 0h760${repeat(19, (i) => `L${745 - i * 40} ${8 + ((i * 13) % 9)}l-9 ${6 + ((i * 11) % 17)}-12-${8 + ((i * 11) % 15)}`)}z`,
      "fs-near",
    ),
    path(
      repeat(13, (i) => `M${i * 61 - 10} 96l9-${12 + ((i * 7) % 16)} 22-5 16 9L${i * 61 + 44} 96z`),
      "fs-far",
    ),
    path(
      `M0 0h760v7H0z${repeat(4, (i) => `M${i * 250} 0h10v98h-10zM${i * 250 - 22} 7h8l19 19 19-19h8l-27 28z`)}`,
      "fs-dark",
    ),
    path(scatter(16, 34, "l4-5 4 5-4 5z"), "fs-glint"),
    path(scatter(22, 124, "m40 0l4-5h8l4 5z"), "fs-texture"),
  ],
  theatre: () => [
    path(
      repeat(38, (i) => `M${i * 20} 0h9v140h-9z`),
      "fs-far",
    ),
    path("M0 140h760v230H0z", "fs-land"),
    path(`M0 140h760${repeat(19, (i) => `M${i * 44 - 16} 140L${i * 80 - 340} 370`)}`, "fs-texture"),
    path(
      repeat(3, (i) => `M${118 + i * 251} 0h22l62 150q-73 26-146 0z`),
      "fs-light",
    ),
    path(`M0 0h760v6${repeat(19, () => "q-20 16-40 0")}z`, "fs-dark"),
  ],
};

/** @type {(name: string) => SVGElement | undefined} Returns nothing for an unknown name. */
export const backdrop = (name) =>
  Object.hasOwn(backdrops, name)
    ? svg(
        "svg",
        {
          class: "fs-backdrop",
          viewBox: "0 0 760 370",
          preserveAspectRatio: `xMid${name === "sky" ? "YMax" : "YMin"} slice`,
          "aria-hidden": "true",
        },
        ...backdrops[name](),
      )
    : undefined;
