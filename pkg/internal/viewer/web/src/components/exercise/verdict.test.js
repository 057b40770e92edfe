import assert from "node:assert/strict";
import test from "node:test";
import { verdictType } from "../../outputs.js";
import { allPassed, checksIn, checkToHint, hintCommand, noteIn, shareOf } from "./verdict.js";

const card = (...checks) => ({ [verdictType]: JSON.stringify({ checks }) });
const calm = { name: "calm", points: 30, passed: true },
  loss = { name: "loss, twice", points: 70, passed: false };

test("the first failed check is found among other outputs", () => {
  const outputs = [{ "text/plain": "not passed: calm" }, card(calm), card(loss)];
  assert.equal(checkToHint([{ at: 1, outputs }]).check, "loss, twice");
  assert.equal(allPassed(outputs), false);
  assert.equal(shareOf(checksIn(outputs)), 0.3);
});

test("only a card with passed checks is complete", () => {
  assert.equal(allPassed([card(calm)]), true);
  assert.equal(allPassed([card()]), false);
  assert.equal(allPassed([{ "text/html": '<tr class="faultline-passed"></tr>' }]), false);
  assert.equal(shareOf([]), 0);
});

test("a damaged verdict is ignored", () => {
  for (const value of ["{", "null", { checks: 3 }, { checks: [null] }, { checks: [{ name: 3 }] }]) {
    assert.equal(checkToHint([{ at: 0, outputs: [{ [verdictType]: value }, card(loss)] }]).check, loss.name);
  }
});

test("a hint follows what was run or selected last", () => {
  const at = (time, ...checks) => ({ at: time, outputs: [card(...checks)] });
  const match = { name: "match", passed: false },
    repair = { name: "repair", passed: false };
  assert.equal(checkToHint([at(1, match), at(2, repair)]).check, "repair");
  assert.equal(checkToHint([at(1, match, repair)]).check, "match");
  assert.equal(checkToHint([at(1, match), at(2, repair)], at(3, match)).check, "match");
  assert.equal(checkToHint([at(1, match), at(3, repair)], at(2, match)).check, "repair");
  assert.equal(checkToHint([at(1, repair), at(2, calm)], at(3, calm)).check, "repair");
  assert.equal(checkToHint([at(1, match), at(2, { ...match, passed: true })], at(3, match)).check, "");
});

test("only an output that is plain text and nothing else is a note", () => {
  assert.equal(noteIn({ "text/plain": "`T` in cell [2] is not checked.\n" }), "`T` in cell [2] is not checked.");
  assert.equal(noteIn({ "text/plain": "a diagram", "image/svg+xml": "<svg/>" }), "");
  assert.equal(noteIn(card(calm)), "");
});

test("only the latest result of a check can point to an earlier part", () => {
  const plain = { at: 2, outputs: [card(loss)] },
    pointing = (at) => ({ at, outputs: [card({ ...loss, pointer: "Open 20a." })] });
  assert.equal(checkToHint([pointing(0), { at: 0, outputs: [card({ name: "repeat" })] }]).check, loss.name);
  assert.equal(checkToHint([plain, pointing(3)]).pointer, "Open 20a.");
  assert.equal(checkToHint([pointing(1), plain], pointing(3)).pointer, "");
});

test("the command tells a saved failure from a new one, even if its card is selected", () => {
  const failed = (at) => ({ at, outputs: [card(loss)] });
  const flags = (at) => hintCommand(checkToHint([failed(at), { at: 2, outputs: [card(calm)] }], failed(3))).slice(2);
  assert.deepEqual(flags(0), [`--check=${loss.name}`, "--passed=calm"]);
  assert.deepEqual(flags(1), [`--check=${loss.name}`, "--pointer=", "--passed=calm"]);
});

test("a saved card about a compiler error does not hide a failure", () => {
  const outdated = card({ ...loss, pointer: "First correct the code that does not compile." });
  const saved = [outdated, card({ name: "repeat" })].map((output) => ({ at: 0, outputs: [output] }));
  assert.equal(checkToHint(saved).check, "repeat");
});

test("after a verdict, the hint is for the earliest step that fails", () => {
  const verdict = { at: 1, outputs: [card({ name: "heal" }, { name: "last" })] };
  const cell = (source) => ({ at: 0, outputs: [], source });
  const [timer, third, fourth] = ['env.SetTimer("heal", d)', 'x.Check(n, "last")', 'x.Check(n, "heal")'].map(cell);
  assert.equal(checkToHint([timer, third, fourth, verdict]).check, "last");
  assert.equal(checkToHint([fourth, verdict]).check, "heal");
});
