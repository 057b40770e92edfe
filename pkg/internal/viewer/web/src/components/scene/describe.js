// Says in words what a stage or a chart shows, for a reader who cannot see it. The words come
// from the same data as the drawing, so they follow the run and give away no more than it does.

import { plural } from "../../plural.js";
import { kindOf } from "./cast.js";
import { isInside } from "./places.js";
import { hasSize } from "./shapes.js";

/** @import { Block, Chain, Chart, Placed, Tick } from "./types.js" */

/** @type {(parts: unknown[], separator?: string) => string} Joins the parts that are present. */
const joined = (parts, separator = ", ") => parts.filter(Boolean).join(separator).replace(/\s+/g, " ");

/** @type {(text: string, details: unknown[]) => string} */
const withDetails = (text, details) => (details.some(Boolean) ? `${text} (${joined(details)})` : text);

/** @param {Placed} actor */
const nameOf = (actor) => {
  const { name, key = "" } = actor,
    kind = kindOf(actor);
  if (name) return !kind || kind === "person" ? name : `${kind} “${name}”`;
  if (!kind || key.includes(kind)) return key || "computer";
  return hasSize(actor) ? joined([key, kind], " ") : kind;
};

/** @type {(actor: Placed, cast: Placed[]) => string} */
const describeActor = (actor, cast) => {
  const { says, mood, coins, blocks, votes = 0, needs, beside } = actor,
    name = nameOf(actor),
    neighbour = beside && !name.includes(beside) && cast.find((other) => (other.key || other.name) === beside);
  return withDetails(name, [
    neighbour && `beside ${nameOf(neighbour)}`,
    mood,
    says && `“${says}”`,
    coins && plural(coins, "coin"),
    blocks && plural(blocks, "block"),
    needs && `${votes} of ${plural(needs, "vote")}`,
    actor.highlight && "highlighted",
  ]);
};

/** @type {(actors: Placed[], cast: Placed[]) => string} The computers come first, and are counted. */
const describeGroup = (actors, cast) => {
  const computers = actors.filter((actor) => !kindOf(actor)).map((actor) => describeActor(actor, cast)),
    others = actors.filter(kindOf).map((actor) => describeActor(actor, cast));
  return joined(
    [computers.length && joined([plural(computers.length, "computer"), ...computers]), joined(others)],
    "; ",
  );
};

/** @type {(cast: Placed[]) => string} Says who is where, in what state, and what the lines join. */
export const describeCast = (cast) => {
  const things = cast.filter(({ kind }) => kind !== "line"),
    areaOf = (/** @type {Placed} */ { w = 0, h = 0 }) => w * h,
    shapes = things.filter(hasSize).sort((a, b) => areaOf(a) - areaOf(b)),
    holders = things.map((thing) => shapes.find((shape) => isInside(thing, shape))),
    heldBy = (/** @type {Placed | undefined} */ shape) => things.filter((_, i) => holders[i] === shape),
    places = things.filter((thing) => holders.includes(thing)),
    rest = heldBy(undefined).filter((thing) => !places.includes(thing));
  const sentences = [
    ...places.map((place) => `On the ${describeActor(place, cast)}: ${describeGroup(heldBy(place), cast)}.`),
    rest.length && `${places.length > 0 ? "Elsewhere" : "On the stage"}: ${describeGroup(rest, cast)}.`,
    ...cast.map(({ from, to, small }) => from !== to && `A ${small ? "dashed " : ""}line joins ${from} and ${to}.`),
  ];
  return joined(sentences, " ");
};

/** @type {(cuts: number[][], cast: Placed[]) => string} Each cut holds the IDs of a sender and a receiver. */
export const describeCuts = (cuts, cast) => {
  /** @type {Map<string, string[]>} by the names of those that they cannot reach */
  const senders = new Map();
  cast.forEach((actor, id) => {
    const receivers = joined(cuts.map(([from, to]) => from === id && nameOf(cast[to])));
    if (receivers) senders.set(receivers, [...(senders.get(receivers) ?? []), nameOf(actor)]);
  });
  return [...senders].map(([receivers, names]) => `${joined(names)} cannot reach ${receivers}.`).join(" ");
};

/** @param {Block} block */
const describeBlock = ({ text, by, state }) =>
  withDetails(text ? `“${text}”` : "blank", [by && !text?.includes(by) && by, state === "bad" ? "invalid" : state]);

/** @type {(chains: Chain[]) => string} */
export const describeChains = (chains) =>
  chains
    .map(({ name, blocks, after, unlinked }) => {
      const title = withDetails(name || "A row", [after && `a branch after block ${after}`]),
        texts = blocks.map(describeBlock),
        contents = texts.length > 1 && new Set(texts).size === 1 ? [`each ${texts[0]}`] : texts;
      return `${title}: ${joined([plural(blocks.length, unlinked ? "item" : "block"), ...contents])}.`;
    })
    .join(" ");

/** @type {(ticks: Tick[], at: number) => string} */
const nearestText = (ticks, at) => [...ticks].sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0]?.text;

/** @type {(points: [number, number][], chart: Chart) => string} Reads a line off at each tick of the x axis. */
const describeLine = (points, { xTicks, yTicks, stops }) =>
  joined(
    xTicks.map(({ at, text }) => {
      const left = points.findLast(([x]) => x <= at),
        right = points.find(([x]) => x >= at);
      if (!left || !right) return "";
      const y = left[1] + ((right[1] - left[1]) * (at - left[0])) / (right[0] - left[0] || 1);
      return `about ${nearestText([...stops, ...yTicks], y)} at ${text}`;
    }),
  );

/** @type {(chart: Chart, shownLines: NonNullable<Chart["lines"]>, isRevealed: boolean) => string} */
export const describeChart = (chart, shownLines, isRevealed) => {
  const { xLabel, yLabel, xTicks, yTicks, bars = [], marks = [], at, outcome } = chart;
  const sentences = [
    `A chart of ${joined([yLabel, xLabel], " by ")}, on a scale from ${yTicks[0]?.text} to ${yTicks.at(-1)?.text}.`,
    ...bars.map(({ text }, i) => `${xTicks[i].text}: ${isRevealed || xTicks[i].at !== at ? text : "yours to guess"}.`),
    ...shownLines.map(({ name, points }) => `${name || "The line"}: ${describeLine(points, chart)}.`),
    ...marks.map((mark) => `The mark “${mark.text}” is near ${nearestText(xTicks, mark.at)}.`),
    isRevealed && outcome.text,
  ];
  return joined(sentences, " ");
};
