// The fork tree of a failed check: the branch that the node should follow, and the one that it follows.

import { html, svg } from "../../dom.js";
import { plural } from "../../plural.js";

/** @import { Fork } from "./types.js" */

const width = 104,
  columnWidth = 124,
  rowGap = 30,
  top = 20;

/** @type {(fork: Fork) => string} */
const workOf = ({ parent, work, total }) => {
  if (parent < 0) return total < 0 ? "not connected" : "work 0";
  return total < 0 ? `work ${work}` : `+${work} = ${total}`;
};

/** @type {(fork: Fork) => string} */
const labelOf = ({ marks = [] }) => (marks.length > 0 ? `${marks.join(" and ")} tip` : "");

/** @type {(fork: Fork) => string} */
const toneOf = ({ marks = [] }) => (marks.includes("expected") ? "good" : marks.includes("actual") ? "bad" : "");

/** @type {(fork: Fork) => string} */
const describe = (fork) =>
  `The ${labelOf(fork)} is ${fork.name}, ${fork.total < 0 ? "which is not connected" : `with the work ${fork.total}`}.`;

/** @type {(fork: Fork) => string} */
export const paymentsOf = ({ parent, payments = 0 }) => (parent < 0 ? "" : plural(payments, "payment"));

/** @type {(forks: Fork[]) => string} Says why the expected tip wins although it does not have more work, or returns "". */
export const reasonIn = (forks) => {
  const [expected, actual] = ["expected", "actual"].map((mark) => forks.find(({ marks }) => marks?.includes(mark)));
  if (!expected || !actual || expected === actual || expected.total < 0 || actual.total < expected.total) return "";
  return actual.total === expected.total
    ? "The expected and the actual tip have equal work. In a tie, the tip that arrived first stays."
    : "The actual tip has more work, but its branch has an invalid block, so that work does not count.";
};

/** @type {(hasPayments: boolean) => number} */
const boxHeight = (hasPayments) => (hasPayments ? 56 : 40);

/** @type {(fork: Fork, x: number, y: number, hasPayments: boolean) => SVGElement} */
const box = (fork, x, y, hasPayments) =>
  svg(
    "g",
    { transform: `translate(${x} ${y})`, "data-tone": toneOf(fork), "data-folded": fork.folded },
    svg("rect", { width, height: boxHeight(hasPayments), rx: 5 }),
    svg("text", { x: width / 2, y: 16, class: "fc-hash" }, fork.name),
    svg("text", { x: width / 2, y: 32 }, workOf(fork)),
    ...(hasPayments ? [svg("text", { x: width / 2, y: 48 }, paymentsOf(fork))] : []),
    svg("text", { x: width / 2, y: -6, class: "fc-tip" }, labelOf(fork)),
  );

/** @type {(forks: Fork[]) => HTMLElement} */
export const forkTree = (forks) => {
  const hasPayments = forks.some((fork) => fork.payments),
    height = boxHeight(hasPayments);
  /** @type {{x: number, y: number}[]} */
  const places = [];
  const links = [];
  for (const { parent, row } of forks) {
    const from = places[parent],
      to = { x: from ? from.x + columnWidth : 2, y: top + row * (height + rowGap) };
    places.push(to);
    if (from) links.push(`M${from.x + width} ${from.y + height / 2}H${to.x - 10}V${to.y + height / 2}H${to.x}`);
  }
  const right = Math.max(...places.map(({ x }) => x)) + width + 30,
    bottom = Math.max(...places.map(({ y }) => y)) + height + 4;
  const description = forks.filter((fork) => fork.marks).map(describe);
  const tree = svg(
    "svg",
    { viewBox: `0 0 ${right} ${bottom}`, width: right, role: "img", "aria-label": description.join(" ") },
    svg("path", { d: links.join("") }),
    ...forks.map((fork, i) => box(fork, places[i].x, places[i].y, hasPayments)),
  );
  tree.style.minWidth = `${0.7 * right}px`; // beyond that, it scrolls
  return html(
    "div",
    { class: "fc-forks", tabindex: 0, role: "group", "aria-label": "Fork tree" },
    html(
      "p",
      { class: "fc-hint" },
      `The chains when the check failed. Each block adds its work to that of its branch. ${reasonIn(forks)}`.trim(),
    ),
    tree,
  );
};
