import assert from "node:assert/strict";
import { test } from "node:test";
import { brief, plain } from "./plain.js";

const proposal = 'Proposal{Slot: {View: 1, Sequence: 2}, Request: "red"}';

test("a struct is written in words, and other texts stay", () => {
  for (const [text, want] of [
    ["ViewChange{View:1}", "ViewChange 1"],
    ["Done{}", "Done"],
    ["Write{Value: 7}", "Write 7"],
    ["Vote{Granted: false}", "Vote: granted false"],
    ['Say{Text: "a: {b}"}', "Say a: {b}"],
    [proposal, "Proposal: view 1, sequence 2, request red"],
    ["the set {a}", "the set {a}"],
  ])
    assert.equal(plain(text), want);
});

test("a long struct keeps its type and its first string", () => {
  assert.equal(brief(proposal, 24), "Proposal red");
  assert.equal(brief("Append{Term: 1, Committed: 2}", 10), "Append");
});
