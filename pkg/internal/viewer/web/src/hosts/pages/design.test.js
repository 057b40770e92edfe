import assert from "node:assert/strict";
import test from "node:test";
import { damageOf, designIn, fragmentOf } from "./design.js";

const design = { "who decides": "mining", "a & b = c?": "4 of 7 #%+" };

test("a fragment gives its design back", () => {
  assert.deepEqual(designIn(new URL(fragmentOf(design), "https://example.com/").hash), design);
  assert.equal(damageOf(design, design), "");
});

test("other fragments hold no design", () => {
  for (const fragment of ["", "#", "#your-chain", "#your-chain-end", "#5-·-Your-chain"])
    assert.equal(designIn(fragment), undefined);
});

test("every damaged design is noticed", () => {
  const whole = fragmentOf(design),
    damaged = [`${whole}&more=1`, `${whole}&who+decides=mining`, `${whole}${"x".repeat(2000)}`, `${whole}&toString=x`];
  for (let length = "#your-chain?".length; length < whole.length; length++) damaged.push(whole.slice(0, length));
  for (const fragment of damaged) assert.notEqual(damageOf(designIn(fragment), design), "", fragment);
});
