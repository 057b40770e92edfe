import assert from "node:assert/strict";
import test from "node:test";

// widgets.js creates an element when it is loaded. These tests draw nothing.
const element = { append() {}, setAttribute() {}, getAttribute() {}, getContext() {} };
globalThis.document = { createElement: () => element };
const { Inspector } = await import("./inspector.js");

/** Returns the names of the visible rows after an event that has changed all of them. */
const visible = (failure) => {
  const rows = [
    { name: "blocks", parent: -1 },
    { name: "Pool", parent: -1 },
    ...["a", "b", "c"].map((name) => ({ name, parent: 0 })),
    ...["x", "y", "z"].map((name) => ({ name, parent: 1 })),
  ];
  const history = { frames: [0, 1], values: ["old", "new"], at: () => "new", indexAt: () => 1 };
  const run = { rows, frames: [], recording: { failure }, life: () => "up" };
  const inspector = Object.create(Inspector.prototype);
  Object.assign(inspector, { player: { run, frame: 1, inspected: 0 }, opened: new Map() });
  const groups = inspector.outline(new Map(rows.map((_, i) => [i, history])), "field", 1);
  return groups
    .flat()
    .map(({ name }) => name)
    .join(" ");
};

test("the field that has failed comes first, and other large fields stay collapsed", () => {
  assert.equal(visible({ process: 0, field: "pool" }), "Pool x y z blocks");
});

test("the fields keep their order unless one of them has failed", () => {
  for (const failure of [undefined, { process: 0 }, { process: 1, field: "pool" }, { process: 0, field: "tip" }])
    assert.equal(visible(failure), "blocks a b c Pool x y z");
});
