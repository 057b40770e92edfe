// The rows of blocks below a scene's actors.

import { html, set } from "../../dom.js";
import { clamp } from "../cluster/units.js";
import { list } from "../cluster/widgets.js";
import { offerOrder } from "./drag.js";
import { offer, refill } from "./touch.js";

/** @import { Palette } from "./cast.js" */
/** @import { Touch } from "./touch.js" */
/** @import { Chain } from "./types.js" */

const fewestColumns = 3;
const mostBlocks = 12;
const mostLines = 6;

/** @param {Chain[]} chains */
const widthOf = (chains) => Math.max(1, ...chains.map(({ blocks, after = 0 }) => blocks.length + after));

export class Chains {
  element = html("div", { class: "fs-chains" });
  #touch;

  /** @param {Touch} touch */
  constructor(touch) {
    this.#touch = touch;
  }

  /**
   * It leaves room for every state of the run, so that nothing moves when a block is added.
   * @type {(chains: Chain[], states: Chain[][], palette: Palette) => void}
   */
  draw(chains, states, palette) {
    const all = states.flat(),
      lines = Math.max(1, ...all.flatMap(({ blocks }) => blocks.map(({ text = "" }) => text.split("\n").length))),
      columns = clamp(widthOf(all), fewestColumns, mostBlocks);
    this.element.style.cssText = `--lines: ${Math.min(lines, mostLines)}; --blocks: ${columns}`;
    set(this.element, { "data-many": columns > 7 });
    list(
      this.element,
      [...chains.keys()],
      String,
      () =>
        html(
          "div",
          { class: "fs-chain" },
          html("div", { class: "fs-chain-name" }),
          html("div", { class: "fs-blocks" }),
        ),
      (row, i) => {
        row.style.setProperty("--row", String(i));
        this.#drawRow(row, chains[i], Math.max(0, widthOf(chains) - mostBlocks), palette);
      },
    );
  }

  /** @type {(row: HTMLElement, chain: Chain, hiddenColumns: number, palette: Palette) => void} */
  #drawRow(row, { name, blocks, after = 0, unlinked, control: order }, hiddenColumns, palette) {
    const hidden = clamp(hiddenColumns - after, 0, Math.max(blocks.length - 1, 0)),
      column = clamp(after - hiddenColumns, 0, mostBlocks - 1);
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
