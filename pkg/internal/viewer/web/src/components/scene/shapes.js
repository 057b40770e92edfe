// The actors that fill a rectangle of the stage: areas, piles, heaps and pieces of landscape.

import { html, svg } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { path } from "./drawings.js";

/** @import { Actor } from "./types.js" */

const mostPieces = 12; // of a pile or a bridge
const mostSlips = 36; // that a heap shows with their texts

/** @type {(count: number) => HTMLElement[]} */
const pieces = (count) => Array.from({ length: clamp(count, 0, mostPieces) }, () => html("i"));

/** @type {(d: string, style: string) => SVGElement} */
const outline = (d, style) =>
  svg(
    "svg",
    { viewBox: "0 0 100 100", preserveAspectRatio: "none", class: "fs-figure", "aria-hidden": "true" },
    path(d, style),
  );

export const palm = () =>
  svg(
    "svg",
    { viewBox: "0 0 40 44", class: "fs-palm", "aria-hidden": "true" },
    path("M15 44q5-14 3-30h4q3 16-1 30z", "fs-trunk"),
    path("M20 15Q8 9 0 21 1 6 16 10 10 4 5 4q11-6 16 5Q25-2 36 3q-7 1-11 7 14-3 15 11-8-11-20-6z", "fs-leaves"),
  );

/** @type {(actor: Actor) => HTMLElement[]} */
const texts = ({ name = "", says = "" }) => [
  html("span", { class: "fs-area-name" }, name),
  html("span", { class: "fs-area-text" }, says),
];

/** @type {(actor: Actor) => HTMLElement[]} */
const area = (actor) => {
  const { blocks = 0, coins = 0, says = "" } = actor;
  if (!blocks && !coins) return texts(actor);
  const isTower = !blocks && coins > mostPieces;
  return [
    html(
      "span",
      { class: "fs-pile", "data-coins": !blocks, "data-tower": isTower },
      ...pieces(isTower ? 1 : blocks || coins),
    ),
    html("span", { class: "fs-area-text" }, says),
  ];
};

/**
 * Returns the row and the column of each slip in a heap that grows by one slope after another.
 * Column 0 is the middle.
 * @type {(count: number) => {row: number, column: number}[]}
 */
export const heapPlaces = (count) => {
  const places = [];
  let slopes = 0;
  for (; places.length < count; slopes++)
    for (let row = 0; row <= slopes && places.length < count; row++) places.push({ row, column: slopes - row / 2 });
  return places.map(({ row, column }) => ({ row, column: column - (slopes - 1) / 2 }));
};

/** @type {(actor: Actor) => HTMLElement[]} A large heap is only an outline, whose area is proportional to its slips. */
const heap = ({ says, blocks = 0 }) => {
  const lines = says?.split("\n") ?? [];
  if (lines.length === 0 || lines.length > mostSlips) {
    const mound = html("span", { class: "fs-mound" });
    mound.style.setProperty("--side", Math.sqrt(Math.max(Number(blocks), lines.length)).toFixed(1));
    return [mound];
  }
  return heapPlaces(lines.length).map(({ row, column }, i) => {
    const slip = html("span", { class: "fs-slip" }, lines[i]);
    slip.style.cssText = `--row: ${row}; --column: ${column}; rotate: ${((i * 7) % 11) - 5}deg`;
    return slip;
  });
};

/** @type {Record<string, (actor: Actor) => Element[]>} by the shapes that pkg/nb/actor.go lists */
const shapes = {
  area,
  page: texts,
  letter: (actor) => [outline("M0 0l50 26 50-26z", "fs-seam"), ...texts(actor)],
  stall: ({ name = "" }) => [html("span", { class: "fs-awning" }, html("span", {}, name))],
  water: () => [],
  island: (actor) => [
    outline(
      "M3 22Q4 4 24 4q12-5 26-1t28 0q20 0 19 22 4 14 1 28t-1 26q0 19-22 18-13 3-27 0t-26 0Q1 97 3 76-1 62 2 49T3 22z",
      "fs-shore",
    ),
    palm(),
    ...texts(actor),
  ],
  hill: () => [outline("M0 100C16 90 16 0 50 0s34 90 50 100z", "fs-ground")],
  bridge: ({ blocks = 0 }) => [html("span", { class: "fs-bridge" }, ...pieces(blocks))],
  heap,
  curtain: ({ name = "" }) => [html("span", { class: "fs-drape" }, html("span", {}, name))],
};

/** @type {(actor: Actor) => boolean} A curtain without a width is an ordinary drawing. */
export const hasSize = ({ kind = "", w }) => Object.hasOwn(shapes, kind) && (kind !== "curtain" || Boolean(w));

/** @type {(actor: Actor) => Element[]} Draws an actor that has a size. */
export const shapeParts = (actor) => shapes[actor.kind ?? ""](actor);
