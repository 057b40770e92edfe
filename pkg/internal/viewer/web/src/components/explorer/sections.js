// The three parts of a block's page in the explorer: its header, its payments, and the balances.

import { html, set, setText } from "../../dom.js";
import { plural } from "../../plural.js";

/** @import { Palette } from "../scene/cast.js" */
/** @import { Block, Payment } from "./types.js" */

/** @type {(title: string, ...content: (Node | string)[]) => HTMLElement} */
const section = (title, ...content) =>
  html("div", { class: "fx-section", role: "group", "aria-label": title }, html("b", {}, title), ...content);

/** @type {(name: string, ...value: (Node | string)[]) => HTMLElement} */
const row = (name, ...value) => html("div", { class: "fx-row" }, html("span", {}, name), ...value);

/** @type {(text: string) => HTMLElement} */
const code = (text) => html("span", { class: "fx-code" }, text);

/** Returns the hash of a header as docs/reference/formats.md defines it. @type {(block: Block, nonce: string) => Promise<string>} */
const hashOf = async ({ previous, root, difficulty }, nonce) => {
  const text = new TextEncoder().encode(`header ${previous} ${root} ${difficulty} ${nonce}`);
  const sum = new DataView(await crypto.subtle.digest("SHA-256", text));
  return sum.getBigUint64(0).toString(16).padStart(16, "0");
};

/** @type {(hash: string) => number} */
const zeroBits = (hash) => {
  const digits = hash.search(/[^0]|$/);
  return 4 * digits + (digits < hash.length ? Math.clz32(parseInt(hash[digits], 16)) - 28 : 0);
};

/** The reader can try other nonces, unless the browser offers no SHA-256 to this page. @param {Block} block */
export const header = (block) => {
  const hash = code(""),
    verdict = html("p", { class: "fx-verdict", role: "status" });
  const show = (/** @type {string} */ value) => {
    const digits = value.search(/[^0]|$/),
      bits = zeroBits(value),
      isEnough = bits >= block.difficulty;
    hash.replaceChildren(html("mark", {}, value.slice(0, digits)), value.slice(digits));
    set(verdict, { "data-good": String(isEnough) });
    const zeros = plural(bits, "zero bit");
    setText(verdict, isEnough ? `✓ It begins with ${zeros}.` : `✕ It begins with ${zeros}, which is too few.`);
  };
  const nonce = html("input", {
    type: "number",
    class: "fx-code",
    value: block.nonce,
    "aria-label": "nonce",
    readonly: !crypto.subtle,
    oninput: async () => {
      const { value } = nonce;
      if (!/^-?\d+$/.test(value)) {
        hash.replaceChildren();
        set(verdict, { "data-good": "false" });
        return setText(verdict, "A nonce is a whole number.");
      }
      const tried = await hashOf(block, String(BigInt(value)));
      if (nonce.value === value) show(tried);
    },
  });
  show(block.hash);
  const odds = `On average, only 1 in ${(2 ** block.difficulty).toLocaleString("en")} does.`;
  return section(
    "Proof of work",
    row("previous", code(block.previous ?? "")),
    row("root", code(block.root ?? "")),
    row("difficulty", code(`${block.difficulty} zero bits`)),
    row("nonce", nonce),
    row("hash", hash),
    verdict,
    crypto.subtle ? html("p", { class: "fx-hint" }, `Try to find another nonce that works. ${odds}`) : "",
  );
};

/** @type {(payment: Payment, root: string | undefined) => HTMLElement} */
const proof = ({ hash, proof = [] }, root) => {
  const isProved = proof.at(-1)?.result === root;
  return html(
    "div",
    { class: "fx-proof" },
    row("its hash", code(hash)),
    ...proof.flatMap(({ sibling, left, result }) => [
      row(left ? "join left" : "join right", code(sibling)),
      row("gives", code(result)),
    ]),
    html(
      "p",
      { class: "fx-verdict", "data-good": String(isProved) },
      isProved ? "✓ That is the block's root." : "✕ The node has not proved this payment.",
    ),
  );
};

/** @type {(block: Block, palette: Palette) => HTMLElement} */
export const payments = ({ payments = [], root }, palette) =>
  section(
    "Payments and Merkle proofs",
    ...payments.map((payment, i) =>
      html("details", { open: i === 0 }, html("summary", {}, ...palette.paint(payment.text)), proof(payment, root)),
    ),
    payments.length > 0 ? "" : html("p", { class: "fx-hint" }, "It has none, so its root is the hash of its reward."),
  );

/** @type {(block: Block, most: number, palette: Palette) => HTMLElement} The longest bar stands for most coins. */
export const balances = ({ balances = [] }, most, palette) =>
  section(
    "Balances after it",
    ...balances.map(({ name, coins, change = 0 }) => {
      const bar = html("i", { "data-colour": palette.of(name) });
      bar.style.width = `${(100 * Math.max(coins, 0)) / most}%`;
      return html(
        "div",
        { class: "fx-balance" },
        html("span", {}, ...palette.paint(name)),
        html("span", {}, bar),
        html("span", {}, String(coins)),
        html("span", {}, change > 0 ? `+${change}` : change < 0 ? `−${-change}` : ""),
      );
    }),
    balances.length > 0 ? "" : html("p", { class: "fx-verdict", "data-good": "false" }, "The node rejects this block."),
  );
