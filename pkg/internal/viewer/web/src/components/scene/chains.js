// The rows of blocks below a scene's actors.

import { html, set, setText } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { list } from "../cluster/widgets.js";
import { describeChains } from "./describe.js";
import { offerOrder } from "./drag.js";
import { offer, refill } from "./touch.js";

/** @import { Palette } from "./cast.js" */
/** @import { Touch } from "./touch.js" */
/** @import { Chain } from "./types.js" */

const fewestColumns = 3;
const mostBlocks = 12;
const mostLines = 8;

/** @param {Chain[]} chains */
const widthOf = (chains) => Math.max(1, ...chains.map(({ blocks, after = 0 }) => blocks.length + after));

/** @type {CanvasRenderingContext2D | null | undefined} */ let pen;

/**
 * Returns as many columns as leave every word whole, and the lines that the longest text then has.
 * Blocks that the reader can touch are not left out for lack of room. The sizes are those in scene.css.
 * @type {(chains: Chain[], width: number, element: Element) => {columns: number, lines: number}}
 */
const gridFor = (chains, width, element) => {
  const blocks = chains.flatMap((chain) => chain.blocks),
    texts = [...new Set(blocks.map(({ text = "" }) => text))],
    isNarrow = width < 480;
  let columns = clamp(widthOf(chains), fewestColumns, mostBlocks);
  if (texts.length === 0) return { columns, lines: 1 };
  const family = (element.isConnected && getComputedStyle(element).fontFamily) || "system-ui",
    context = (pen ??= html("canvas").getContext("2d"));
  const measure = (/** @type {string} */ text) => {
    if (context) context.font = `${isNarrow && columns > 7 ? 400 : 600} ${isNarrow ? 12 : 14}px ${family}`;
    return context?.measureText(text).width ?? 0;
  };
  const room = () => {
    const link = (columns > 7 ? 6 : 14) / (isNarrow ? 2 : 1),
      borders = isNarrow && columns > 7 ? 2 : 4;
    return Math.min((width - (isNarrow ? 20 : 36) + link) / columns - link, 128) - borders;
  };
  const words = texts.flatMap((text) => text.split(/\s/)),
    mayLeaveOut = ![...chains, ...blocks].some(({ control }) => control);
  while (mayLeaveOut && columns > fewestColumns && words.some((word) => measure(word) > room())) columns--;
  const linesOf = (/** @type {string} */ paragraph) => {
    let lines = 0,
      line = "";
    for (const word of paragraph.split(" ")) {
      const fits = line && measure(`${line} ${word}`) <= room();
      if (!fits) lines += Math.ceil(measure(word) / room()) || 1;
      line = fits ? `${line} ${word}` : word;
    }
    return lines;
  };
  const lines = texts.map((text) => text.split("\n").reduce((sum, paragraph) => sum + linesOf(paragraph), 0));
  return { columns, lines: clamp(Math.max(...lines), 1, mostLines) };
};

export class Chains {
  element = html("div", { class: "fs-chains" });
  description = html("p", { class: "fs-description" });
  #touch;
  /** @type {{states: Chain[][], width: number, columns: number, lines: number} | undefined} */ #grid;

  /** @param {Touch} touch */
  constructor(touch) {
    this.#touch = touch;
  }

  /**
   * It leaves room for every state of the run, so that nothing moves when a block is added.
   * @type {(chains: Chain[], states: Chain[][], palette: Palette, width: number) => void}
   */
  draw(chains, states, palette, width) {
    if (states !== this.#grid?.states || width !== this.#grid.width)
      this.#grid = { states, width, ...gridFor(states.flat(), width, this.element) };
    const { columns, lines } = this.#grid;
    this.element.style.cssText = `--lines: ${lines}; --blocks: ${columns}`;
    if (!this.element.isConnected) this.#grid = undefined; // its font is not known yet
    set(this.element, { "data-many": columns > 7 });
    list(
      this.element,
      [...chains.keys()],
      String,
      () =>
        html(
          "div",
          { class: "fs-chain" },
          html("div", { class: "fs-chain-name", "aria-hidden": "true" }),
          html("div", { class: "fs-blocks" }),
        ),
      (row, i) => {
        row.style.setProperty("--row", String(i));
        this.#drawRow(row, chains[i], Math.max(0, widthOf(chains) - columns), columns, palette);
      },
    );
    setText(this.description, describeChains(chains));
    this.#keepNamesInside();
  }

  /** The name of a branch begins above its first block, unless it would then leave the stage. */
  #keepNamesInside() {
    const names = /** @type {HTMLElement[]} */ ([...this.element.querySelectorAll(".fs-chain-name")]),
      excess = names.map((name) => name.offsetLeft + name.offsetWidth + 10 - this.element.offsetWidth);
    names.forEach((name, i) => (name.style.translate = excess[i] > 0 ? `${-excess[i]}px` : ""));
  }

  /** @type {(row: HTMLElement, chain: Chain, hiddenColumns: number, columns: number, palette: Palette) => void} */
  #drawRow(row, { name, blocks, after = 0, unlinked, control: order }, hiddenColumns, columns, palette) {
    const hidden = clamp(hiddenColumns - after, 0, Math.max(blocks.length - 1, 0)),
      column = clamp(after - hiddenColumns, 0, columns - 1);
    set(row, { "data-branch": column > 0, "data-unlinked": unlinked });
    row.style.setProperty("--column", String(column + 1));
    refill(row.children[0], [name, hidden], () => palette.paint(hidden > 0 ? `${name} (${hidden} left out)` : name));
    list(
      row.children[1],
      [...blocks.keys()].slice(hidden),
      String,
      () => html("div", { class: "fs-block" }),
      (element, i) => {
        const { text = "", by, state, control, option } = blocks[i];
        set(element, { "data-colour": palette.of(by ?? text), "data-state": state });
        refill(element, [text, by, ...palette.colours], () => (by && !palette.of(by) ? palette.paint(text) : [text]));
        const slider = this.#touch.slider(order);
        if (slider) offerOrder(element, i, slider);
        else offer(element, this.#touch.control(control, option));
      },
    );
  }
}
