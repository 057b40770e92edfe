import assert from "node:assert/strict";
import test from "node:test";
import { paymentsOf, reasonIn } from "./forks.js";

const tips = (expected, actual) => [
  { total: 0 },
  { total: expected, marks: ["expected"] },
  { total: actual, marks: ["actual"] },
];

test("the tree says why a tip without more work is expected", () => {
  assert.match(reasonIn(tips(32, 32)), /arrived first stays/);
  assert.match(reasonIn(tips(16, 32)), /invalid block/);
});

test("the tree gives no reason if the work decides or is unknown, or if the tip is right", () => {
  const right = [{ total: 16, marks: ["expected", "actual"] }];
  for (const forks of [tips(32, 16), tips(16, -1), tips(-1, 16), tips(-1, -1), tips(16, 16).slice(0, 2), right])
    assert.equal(reasonIn(forks), "");
});

test("every block but a root shows its number of payments", () => {
  const forks = [{ parent: -1 }, { parent: 0 }, { parent: 1, payments: 1 }, { parent: 2, payments: 3 }];
  assert.deepEqual(forks.map(paymentsOf), ["", "0 payments", "1 payment", "3 payments"]);
});
