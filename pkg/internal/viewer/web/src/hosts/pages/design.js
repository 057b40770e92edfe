// Writes a design of the tour's last scene as the fragment of a link, and reads it again.

/** @import { Design } from "../../components/scorecard/types.js" */

const prefix = "#your-chain?";
const longest = 1000; // characters; a program's input is limited

/** What a link means if it was made before the card offered these choices. */
export const laterChoices = { "who may vote": "anybody" };

/** @param {Design} design */
export const fragmentOf = (design) => prefix + new URLSearchParams(design);

/**
 * Returns the design in a fragment, or undefined if it is an ordinary one. A damaged design may be empty.
 * @type {(fragment: string) => Design | undefined}
 */
export const designIn = (fragment) => {
  if (!`${fragment}?`.startsWith(prefix) || fragment === prefix.slice(0, -1)) return undefined;
  const pairs = [...new URLSearchParams(fragment.slice(prefix.length))],
    design = Object.fromEntries(pairs);
  return fragment.length > longest || Object.keys(design).length < pairs.length ? {} : design;
};

/**
 * Returns what is wrong with a link, given the design that the program has made of it, or "" if they agree.
 * @type {(linked: Design, shown: Design) => string}
 */
export const damageOf = (linked, shown) => {
  for (const [label, option] of Object.entries(linked))
    if (!Object.hasOwn(shown, label) || shown[label] !== option)
      return `“${option}” is not a choice for “${label}” in this design`;
  const missing = Object.keys(shown).find((label) => !Object.hasOwn({ ...laterChoices, ...linked }, label));
  return missing === undefined ? "" : `it has no clear choice for “${missing}”`;
};
