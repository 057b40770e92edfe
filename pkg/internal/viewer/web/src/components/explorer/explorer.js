// The block explorer below a scene, with the button that saves the scene as a page. The data may
// come from a notebook that nobody trusts, so its values are only ever shown as text.

import { button, html, set, setText } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { balances, header, payments } from "./sections.js";

/** @import { Palette } from "../scene/cast.js" */
/** @import { SceneData } from "../scene/types.js" */
/** @typedef {(data: SceneData, author: string) => Promise<unknown>} Save */

/** The control of a block on the stage that opens the explorer. Its option is the block's hash. */
export const explorerControl = "the block explorer";

/** @type {Save | undefined} */
let save;

/**
 * Gives every later explorer a Save button. A host does this, because the saved page contains
 * this module, which therefore cannot contain that page.
 * @param {Save} how
 */
export const offerSaving = (how) => {
  save = how;
};

export class Explorer {
  /** @type {HTMLSelectElement} */
  #picker = html("select", { "aria-label": "Block", onchange: () => this.#open(this.#picker.value) });
  #summary = html("span", { class: "fx-summary" });
  #page = html("div", { class: "fx-page" });
  #author = html("input", { type: "text", maxlength: 40, autocomplete: "name" });
  #saved = html("span", { role: "status" });
  #saving = html(
    "div",
    { class: "fx-saving" },
    html("label", {}, "Your name ", this.#author),
    button("Save", () => this.#save()),
    this.#saved,
  );
  element = html(
    "div",
    { class: "faultline-explorer", role: "group", "aria-label": "Block explorer", hidden: true },
    save ? this.#saving : "",
    html("div", { class: "fx-head" }, html("b", {}, "Block explorer"), this.#picker, this.#summary),
    this.#page,
  );
  /** @type {string | undefined} the hash of the block that the reader has picked in this run */ #picked;
  /** @type {SceneData | undefined} the run that is shown */ #data;
  #drawn = "";
  #isOver = false;
  #scene;

  /** @param {{data: SceneData, palette: Palette}} scene */
  constructor(scene) {
    this.#scene = scene;
  }

  /** Returns what a click on a block of the stage does. @param {string | undefined} hash */
  actionFor(hash) {
    const block = this.#scene.data.explorer?.blocks.find((b) => b.hash === hash);
    const act = () => {
      this.#open(hash);
      this.element.scrollIntoView({ block: "nearest" });
    };
    return block && { label: `${block.name}: open it in the explorer`, act };
  }

  /** @param {string | undefined} hash */
  #open(hash) {
    this.#picked = hash;
    this.refresh(this.#isOver);
  }

  /** Until the run is over, only a block that the reader has clicked is shown, without its fate. @param {boolean} isOver */
  refresh(isOver) {
    const { data, palette } = this.#scene,
      { blocks = [], opened } = data.explorer ?? {};
    if (data !== this.#data) {
      [this.#data, this.#picked, this.#drawn] = [data, undefined, ""];
      this.#picker.replaceChildren(...blocks.map(({ name, hash }) => html("option", { value: hash }, name)));
      setText(this.#saved, "Save writes one file that plays this race in any browser.");
    }
    this.#isOver = isOver;
    const block = blocks.find(({ hash }) => hash === (this.#picked ?? (isOver && opened)));
    set(this.element, { hidden: !block });
    set(this.#saving, { hidden: !isOver });
    set(this.#picker, { disabled: !isOver });
    if (!block) return;
    setText(this.#summary, isOver ? `${block.origin} ${block.fate}` : block.origin);
    if (block.hash === this.#drawn) return;
    this.#drawn = this.#picker.value = block.hash;
    const most = Math.max(1, ...blocks.flatMap((b) => b.balances ?? []).map(({ coins }) => coins));
    this.#page.replaceChildren(
      ...(block.root ? [header(block), payments(block, palette)] : []),
      balances(block, most, palette),
    );
  }

  async #save() {
    try {
      await save?.(this.#scene.data, this.#author.value.trim());
      setText(this.#saved, "Look for my-blockchain.html in your downloads, and send it to a friend.");
    } catch (error) {
      setText(this.#saved, `The page cannot be saved: ${messageOf(error)}.`);
    }
  }
}
