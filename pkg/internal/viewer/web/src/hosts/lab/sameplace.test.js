import assert from "node:assert/strict";
import test from "node:test";
import { samePlace } from "./sameplace.js";

test("the cursor stays beside the same code", () => {
  for (const [before, after] of [
    ["x:=f(1)|\ny", "x := f(1)|\ny"],
    ["if a{\n|b;c}", "if a {\n\t|b\n\tc\n}"],
    ["a;b|c", "a\nb|c"],
    ["| x", "|x"],
    ["x = ((1))|", "x = (1)|"],
  ])
    assert.equal(samePlace(before.replace("|", ""), before.indexOf("|"), after.replace("|", "")), after.indexOf("|"));
});
