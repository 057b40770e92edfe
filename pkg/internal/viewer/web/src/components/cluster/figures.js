// A cluster's processes and messages, drawn as a scene draws its actors.

import { svg } from "../../dom.js";
import { Palette, figureParts, headwear, kindOf } from "../scene/cast.js";
import { carriers } from "../scene/drawings.js";
import { firstWord } from "./run.js";
import { termColour } from "./terms.js";
import { clamp, shorten } from "./units.js";
import { textWidth } from "./widgets.js";

/** @import { Run } from "./run.js" */
/** @typedef {{ name: string, kind?: string, mood: string, colour: string, leads: boolean, crashed: boolean }} Look */

/** The people of the lessons look like those of the tour. pkg/internal/viewer/palette has the same names. */
const characters = Object.entries({ Alice: "ann", Bob: "ben", Carol: "cleo", Dave: "dan" });
const palette = new Palette();

/** @type {Record<string, string>} The other tones are the names of colours. */
const toneColours = { plain: "", lead: "blue", 1: "ochre", 2: "green", 3: "purple", 4: "teal", 5: "pink" };

const mostDots = 9;

/** @type {(run: Run, id: number, frame: number, term: number | undefined, isSad: boolean) => Look} */
export const lookOf = (run, id, frame, term, isSad) => {
  const p = run.processes[id],
    status = run.tracks[id].status.at(frame) ?? "",
    tone = run.tone(status),
    life = run.life(id, frame),
    name = characters.find((names) => names.some((n) => n.toLowerCase() === p.name.toLowerCase()))?.[0] ?? "";
  const moods = {
    lying: p.byzantine || ["byzantine", "liar", "traitor"].includes(firstWord(status)),
    slow: life === "paused",
    sad: isSad,
    leader: tone === "lead",
  };
  return {
    name,
    kind: p.client ? "person" : run.recording.figure,
    mood: Object.entries(moods).find(([, applies]) => applies)?.[0] ?? "",
    colour: palette.of(name) || (term ? termColour(term) : (toneColours[tone] ?? tone)),
    leads: moods.leader,
    crashed: life === "down",
  };
};

/** @type {(look: Look, radius: number) => SVGElement} A leader keeps its crown in any mood. */
export const createFigure = (look, radius) =>
  svg(
    "g",
    {
      class: "fc-figure",
      "data-kind": look.kind === "general" ? "person" : kindOf(look),
      "data-colour": look.colour,
      "data-mood": look.mood,
      "data-leads": look.leads,
      "data-crashed": look.crashed,
      transform: `translate(0 -2) scale(${(radius / 28).toFixed(2)}) rotate(${look.crashed ? -9 : 0})`,
    },
    svg(
      "g",
      { class: "fs-figure fs-drawing" },
      ...figureParts(look, look.crashed),
      ...(look.leads && look.mood !== "leader" ? headwear("leader", -20) : []),
    ),
  );

/**
 * Returns the plate at a figure's foot, with its name and a dot for each vote. Many votes are a number.
 * @type {(name: string, votes: number[] | undefined, radius: number, least: number) => { element: SVGElement, boxes: import("./boxes.js").Box[] }}
 */
export const createPlate = (name, [has, needs] = [0, 0], radius, least) => {
  const size = Math.max(clamp(radius / 2, 11, 14), least),
    text = shorten(name, 10) + (needs > mostDots ? ` ${has}/${needs}` : ""),
    dots = needs > mostDots ? 0 : Math.max(needs, 0),
    step = size * 0.85,
    width = textWidth(text, size, true) + (dots && dots * step + 4);
  const votes = svg(
    "g",
    { class: "fc-votes", role: "img", "aria-label": `${has} of ${needs} votes` },
    ...Array.from({ length: dots }, (_, i) =>
      svg("circle", { cx: width / 2 - (dots - i - 0.5) * step, r: step * 0.36, "data-given": i < has }),
    ),
  );
  const y = radius * 0.82 + size / 2;
  const element = svg(
    "g",
    { class: "fc-plate", transform: `translate(0 ${y.toFixed(1)})` },
    svg("rect", { x: -width / 2 - 5, y: -size / 2 - 1, width: width + 10, height: size + 2, rx: size / 2 }),
    svg("text", { class: "fc-name", x: -width / 2, y: size * 0.36, "font-size": size }, text),
    ...(dots > 0 ? [votes] : []),
  );
  return { element, boxes: [{ x: 0, y, dx: width / 2 + 5, dy: size / 2 + 1 }] };
};

/** @type {(shape: string, size: number) => SVGElement} Returns an envelope, whose seal has the shape of its kind. */
export const createEnvelope = (shape, size) =>
  svg(
    "g",
    { class: "fc-envelope", transform: `scale(${(size / 9).toFixed(2)})` },
    ...carriers[""]().filter((part) => !part.matches(".fs-wings")),
    svg("path", { class: "fc-seal", d: shape, transform: "translate(0 3) scale(3.8)" }),
  );
