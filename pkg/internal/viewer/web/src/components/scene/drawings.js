// The drawings of a scene's actors and messages. An actor fills a square from -25 to 25.
// Colours come from the style sheet.

import { svg } from "../../dom.js";

/** @type {(d: string, style?: string) => SVGElement} */
export const path = (d, style = "fs-line") => svg("path", { d, class: style });

/** @type {(cx: number, cy: number, r: number, style: string) => SVGElement} */
const disc = (cx, cy, r, style) => svg("circle", { cx, cy, r, class: style });

/** @type {(x: number, y: number, width: number, height: number, rx: number, style: string) => SVGElement} */
const box = (x, y, width, height, rx, style) => svg("rect", { x, y, width, height, rx, class: style });

/** @type {(transform: string, ...parts: SVGElement[]) => SVGElement} */
const moved = (transform, ...parts) => svg("g", { transform }, ...parts);

const shortHair = "M-13-9a13 13 0 0 1 26 0q-13-8-26 0z";

/** @type {Record<string, () => SVGElement[]>} what tells the characters apart, besides their colours */
const features = {
  Alice: () => [path("M-13-9a13 13 0 0 1 26 0l3 13-6-2-1-13q-9 2-17-2l-2 15-6 2z", "fs-filled")],
  Bob: () => [path("M-13-12a13 11.5 0 0 1 26 0l8 1q0 2-4 2z", "fs-filled")],
  Carol: () => [path("M-13-9a13 13 0 0 1 26 0q-10-1-13-7-3 6-13 7zM9-21a5 5 0 1 1 5 5z", "fs-filled")],
  Dave: () => [
    path("M-13-9a5 5 0 0 1 1-9 6 6 0 0 1 8-4 6 6 0 0 1 8 0 6 6 0 0 1 8 4 5 5 0 0 1 1 9l-3-6h-20z", "fs-filled"),
    disc(-4.6, -7.7, 4, "fs-line fs-thin"),
    disc(4.6, -7.7, 4, "fs-line fs-thin"),
  ],
};

/** @type {(name: string) => SVGElement[]} Other people have grey hair, so that nobody mistakes them for a character. */
const hair = (name) => (Object.hasOwn(features, name) ? features[name]() : [path(shortHair, "fs-steel")]);

const pick = () =>
  svg("g", { class: "fs-pick" }, path("M-22 12l-8-26", "fs-handle"), path("M-41-6q6-14 22-11-13 2-22 11z", "fs-steel"));

/** @typedef {{face: SVGElement, name: string, mood: string, hand: number, hasHeadwear: boolean}} Look */

/** @type {(look: Look) => SVGElement[]} */
const computer = ({ face }) => [
  box(-23, -20, 46, 43, 9, "fs-case"),
  box(-18, -15, 36, 29, 5, "fs-screen"),
  moved("translate(0 -2)", face),
  path("M14 18.5h2"),
];

/** @type {(look: Look) => SVGElement[]} */
const person = ({ face, name, mood }) => [
  ...(mood === "happy"
    ? [path("M-11 13l-10-11M11 13l10-11", "fs-handle"), disc(-22, 0, 3, "fs-skin"), disc(22, 0, 3, "fs-skin")]
    : []),
  path("M-16 24q0-19 16-19t16 19z", "fs-filled"),
  disc(0, -8, 13, "fs-skin"),
  ...hair(name),
  moved("translate(0 -7) scale(.72)", face),
  path("M-9-4h1M8-4h1", "fs-cheeks"),
  ...(mood === "sad" ? [path("M7-5q4 6 0 6t0-6z", "fs-tear")] : []),
];

/** @type {Record<string, (look: Look) => SVGElement[]>} by the kinds that pkg/nb/actor.go lists */
export const drawings = {
  "": computer,
  person: (look) => person(look),
  general: (look) => [
    path("M-22 24V-24"),
    path("M-22-24h-15l5 6-5 6h15z", "fs-filled"),
    ...person(look),
    path("M-12 9l21 14", "fs-sash"),
    ...(look.hasHeadwear
      ? []
      : [path("M-19-14q10-16 19-16t19 16q-19-5-38 0z", "fs-solid"), disc(0, -22, 3, "fs-gold")]),
  ],
  miner: (look) => [
    pick(),
    ...computer(look),
    ...(look.hasHeadwear ? [] : [path("M-21-16q3-11 21-11t21 11z", "fs-gold"), disc(0, -21.5, 3, "fs-case")]),
  ],
  phone: ({ face }) => [
    box(-15, -24, 30, 48, 6, "fs-case"),
    box(-11, -19, 22, 34, 3, "fs-screen"),
    moved("translate(0 -4) scale(.85)", face),
    path("M-3 19.5h6"),
  ],
  bank: ({ face }) => [
    box(-22, -10, 44, 29, 0, "fs-case"),
    box(-13, -6, 26, 22, 3, "fs-screen"),
    path("M-26-10L0-24l26 14z", "fs-stone"),
    box(-26, 19, 52, 5, 1, "fs-stone"),
    path("M-17.5-6v21M17.5-6v21"),
    moved("translate(0 3) scale(.85)", face),
  ],
  // The wedge reaches from the top of the dial to the second hand.
  clock: ({ hand }) => {
    const angle = (Math.PI * (hand % 60)) / 30,
      tip = `${(21 * Math.sin(angle)).toFixed(1)} ${(-21 * Math.cos(angle)).toFixed(1)}`;
    return [
      disc(0, 0, 24, "fs-case"),
      path("M0-24v4M24 0h-4M0 24v-4M-24 0h4"),
      path(`M0 0V-21A21 21 0 ${Number(Math.abs(angle) > Math.PI)} ${Number(angle > 0)} ${tip}z`, "fs-filled"),
    ];
  },
  castle: ({ face }) => [
    path("M-30 24v-44h5v5h5v-5h5v12h6v-5h6v5h6v-5h6v5h6v-12h5v5h5v-5h5v44z", "fs-stone"),
    path("M-6 24v-3a6 6 0 0 1 12 0v3zM-23-7v6M23-7v6", "fs-solid"),
    moved("translate(0 2)", face),
  ],
  gate: () => [
    path("M-25 25v-50h8v4h7v-4h20v4h7v-4h8v50h-7V-6q0-10-10-10H-8q-10 0-10 10v31z", "fs-stone"),
    path("M-25-4h7M18-4h7M-25 10h7M18 10h7"),
  ],
  tent: () => [
    path("M-28 24L0-20l28 44z", "fs-filled"),
    path("M-9 24L0 2l9 22z", "fs-solid"),
    path("M0-20v-7l9 3-9 3", "fs-gold"),
  ],
  house: () => [
    box(7, -23, 5, 12, 0, "fs-stone"),
    box(-17, -6, 34, 31, 0, "fs-case"),
    path("M-21-6L0-25 21-6z", "fs-stone"),
    box(-11, 13, 7, 12, 0, "fs-gold"),
    path("M3 12h9v7H3zM3-1h9v7H3zM-12-1h9v7h-9z", "fs-steel"),
  ],
  lighthouse: () => [
    path("M-7 25l3-40h8l3 40z", "fs-case"),
    path("M-6.4 17l.6-8H5.8l.6 8zM-5.2 1l.6-8h9.2l.6 8z", "fs-steel"),
    box(-3, -21, 6, 6, 0, "fs-gold"),
    path("M-4.5-21L0-25l4.5 4zM-5.5-15h11v1h-11z", "fs-solid"),
  ],
  skyscraper: () => [
    path("M-7 25V-4h2.5v-10h2v-5H0v-6 6h2.5v5h2v10H7v29z", "fs-steel"),
    path("M-4 0v22M0-12v34M4 0v22"),
  ],
  mountain: () => [
    path("M-34 25l18-30 5 6L0-25 12-4l4-4 18 33z", "fs-stone"),
    path("M-6-12L0-25l8 14-5-3-3 5-3-5z", "fs-case"),
  ],
  shark: ({ mood }) => [
    path("M-28 2q10-14 26-13l8-11 3 12q8 3 13 9l9-10-3 14 3 12-9-8Q2 20-28 2z", "fs-steel"),
    path("M-1 8l5 11 5-12", "fs-steel"),
    path(mood === "happy" ? "M-26 3l3 4 2-4 3 5 2-5 3 5 2-5z" : "M-24 4q7 3 13 0", "fs-case"),
    disc(-14, -3, 1.3, "fs-solid"),
    path("M-5-4v7M-2-4v7"),
  ],
  block: ({ face }) => [
    path("M-22-14l9-9h36l-9 9zM14-14l9-9v38l-9 9z", "fs-filled"),
    box(-22, -14, 36, 38, 1, "fs-case"),
    box(-20, -12, 32, 34, 1, "fs-screen"),
    moved("translate(-4 3)", face),
  ],
  cup: () => [
    path("M13-5h4a7 7 0 0 1 0 14h-5", "fs-handle"),
    path("M-18-11h32v16q0 19-16 19T-18 5z", "fs-case"),
    path("M-18-11h32v6h-32z", "fs-filled"),
    path("M-8-15q-3-4 0-9M3-15q-3-4 0-9"),
  ],
  bin: () => [
    path("M-13-14l2-9 10 2 2-4 11 3-1 8z", "fs-case"),
    path("M-18-14h36l-4 38h-28z", "fs-steel"),
    path("M-8-8l1 26M0-8v26M8-8l-1 26"),
    box(-21, -17, 42, 5, 2, "fs-steel"),
  ],
  sun: () => [
    path("M0-24v6M0 18v6M-24 0h6M18 0h6M-17-17l4 4M13 13l4 4M17-17l-4 4M-13 13l-4 4", "fs-rays"),
    disc(0, 0, 13, "fs-gold"),
  ],
  moon: () => [path("M6-19A20 20 0 1 0 19 8 16 16 0 0 1 6-19z", "fs-gold")],
  cloud: ({ face }) => [
    path("M-15 17l-3 7M-4 17l-3 7M7 17l-3 7M18 17l-3 7", "fs-rain"),
    path("M-17 12a10 10 0 0 1-1-20 14 14 0 0 1 26-6 10 10 0 0 1 12 8 9 9 0 0 1-2 18z", "fs-steel"),
    moved("translate(-1 -3) scale(.8)", face),
  ],
  bolt: () => [path("M8-24L-14 4H-2l-5 20L15-6H3z", "fs-gold")],
  scissors: () => [
    path("M-7 10L11-23 4 1zM7 10L-11-23-4 1z", "fs-steel"),
    disc(-10, 16, 7, "fs-gold"),
    disc(10, 16, 7, "fs-gold"),
  ],
  dice: () => [
    moved("rotate(12)", box(-17, -17, 34, 34, 7, "fs-case"), path("M-8-8h0M8-8h0M0 0h0M-8 8h0M8 8h0", "fs-pips")),
  ],
  curtain: () => [
    path("M-30-25h60v49q-5 4-10 0-5 4-10 0-5 4-10 0-5 4-10 0-5 4-10 0-5 4-10 0z", "fs-velvet"),
    path("M-20-22v44M20-22v44M-10 14v8M10 14v8", "fs-fold"),
    path("M-7-9a7 7 0 1 1 11 6q-4 2-4 6M0 11h0", "fs-mystery"),
    path("M-34-26h68", "fs-handle"),
  ],
  link: ({ mood }) =>
    mood === "sad"
      ? [path("M-12-13l-14-4a10 10 0 0 0-6 19l14 5M12-7l14-4a10 10 0 0 1 6 19l-14 5M-2-18l3 7M3 12l-4 8", "fs-cross")]
      : [box(-34, -10, 38, 20, 10, "fs-metal"), box(-4, -10, 38, 20, 10, "fs-metal")],
  seal: () => [
    path("M-9 10l-8 16 9-2 4 7 6-17M9 10l8 16-9 -2-4 7-6-17", "fs-gold"),
    ...[0, 30, 60].map((angle) => moved(`rotate(${angle})`, box(-16, -16, 32, 32, 5, "fs-filled"))),
    disc(0, 0, 13, "fs-filled"),
    path("M0-8l2.4 5.3 5.7.6-4.3 3.9 1.2 5.6L0 4.5l-5 2.9 1.2-5.6-4.3-3.9 5.7-.6z", "fs-case"),
  ],
  flag: () => [path("M0 25V-23", "fs-handle"), path("M0-23l24 9-24 9z", "fs-filled")],
  coin: () => [disc(0, 0, 18, "fs-gold"), disc(0, 0, 10, "fs-gold")],
  shop: () => [
    box(-31, -12, 62, 36, 1, "fs-case"),
    box(-26, -2, 35, 22, 2, "fs-case"),
    box(14, -2, 12, 26, 1, "fs-gold"),
    moved("translate(-8.5 7) scale(.52)", ...drawings.bike(/** @type {Look} */ ({}))),
    path("M-29-24h58l6 14a7 5 0 0 1-14 0 7 5 0 0 1-14 0 7 5 0 0 1-14 0 7 5 0 0 1-14 0 7 5 0 0 1-14 0z", "fs-filled"),
    path("M-17.4-24h11.6L-7-10a7 5 0 0 1-14 0zM5.8-24h11.6L21-10a7 5 0 0 1-14 0z", "fs-case"),
  ],
  bike: () => [
    disc(-16, 11, 11, "fs-case"),
    disc(16, 11, 11, "fs-case"),
    path("M-16 11l9-16h17L-1 11zM-1 11l-8-21m-4 0h8M16 11L8-12h7", "fs-frame"),
  ],
};

/** @type {(kind: string, look: Look) => SVGElement[]} Draws one of the four characters with the tool of its kind. */
export const character = (kind, look) => {
  if (kind === "general") return drawings.general(look);
  if (kind === "miner") return [pick(), ...person(look)];
  if (kind !== "phone" && kind !== "bank") return person(look);
  return [...person(look), moved("translate(-17 14) scale(.42)", ...drawings[kind]({ ...look, face: path("") }))];
};

/** @type {Record<string, () => SVGElement[]>} A message fills a rectangle of 28 by 22. */
export const carriers = {
  "": () => [
    path("M-12 0q-14-1-16-17 11 0 16 9zM12 0q14-1 16-17-11 0-16 9z", "fs-case fs-wings"),
    box(-13, -10, 26, 20, 3, "fs-filled"),
    path("M-9-6l9 8 9-8", "fs-flap"),
  ],
  coin: () => [disc(0, 0, 13, "fs-filled"), disc(0, 0, 8, "fs-gold")],
  block: () => [
    box(-12, -12, 24, 24, 4, "fs-filled"),
    path("M-6-5H6M-6 0H6M-6 5H2", "fs-flap"),
    path("M-23 7h46l-8 11h-30zM14 7v-27l13 22H14", "fs-case fs-boat"),
  ],
  runner: () => [
    path("M1-12L-2 0l7 4-1 7M-2 0l-4 7h-6M0-9l-7 1-2 4M0-9l6 3 4-4", "fs-handle"),
    disc(3, -18, 5, "fs-case"),
    box(8, -18, 12, 9, 1, "fs-gold"),
  ],
};
