import assert from "node:assert/strict";
import { test } from "node:test";
import { splitAtWords } from "./words.js";

test("every short text is split as by a pattern with lookbehind", () => {
  const letters = ["a", "b", " ", "é", "𝒜", "-"];
  /** @type {(text: string) => void} */
  const compare = (text) => {
    assert.deepEqual(splitAtWords(text, /a b|b|𝒜a|-/u), text.split(/(?<![\p{L}\p{N}])(a b|b|𝒜a|-)/u), text);
    if ([...text].length < 5) for (const letter of letters) compare(text + letter);
  };
  compare("");
});
