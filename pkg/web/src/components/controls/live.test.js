import assert from "node:assert/strict";
import test from "node:test";
import { controlType } from "../../outputs.js";
import { LiveCell } from "./live.js";

const slider = (option) => ({
  [controlType]: { kind: "slider", label: "k", options: ["1", "2", "3"], chosen: option - 1 },
});
const outputsFor = (k) => [{ data: slider(k) }, { data: { "text/plain": "square " + k * k } }];

/** A host whose program squares the value of its slider. It answers when the test calls answer. */
class FakeCell {
  area = { style: {}, dataset: {}, offsetHeight: 0 };
  shown = [{ "text/plain": "a warning" }, ...outputsFor(1).map(({ data }) => data)];
  asked = [];
  outputs() {
    return this.shown;
  }
  replaceOutputs(from, outputs) {
    this.shown = [...this.shown.slice(0, from), ...outputs.map(({ data }) => data)];
  }
  async settled() {}
  onExecute(listener) {
    this.execute = listener;
  }
  repeat({ values }) {
    this.asked.push(values.k);
    return new Promise((resolve, reject) => {
      this.answer = () => resolve({ outputs: outputsFor(values.k) });
      this.fail = reject;
    });
  }
  get texts() {
    return this.shown.flatMap((data) => data["text/plain"] ?? []);
  }
}

const idle = () => new Promise((resolve) => setTimeout(resolve));

/** Moves the slider of a new cell to 2, and waits until the program has been asked. */
const moved = async () => {
  const cell = new FakeCell(),
    live = new LiveCell(cell);
  live.chosen.set("k", "2");
  const update = live.update();
  await idle();
  return { cell, live, update };
};

test("a drag computes its last position, and keeps what precedes the controls", async () => {
  const { cell, live, update } = await moved();
  const skipped = assert.rejects(live.update(), { name: "AbortError" });
  live.chosen.set("k", "3");
  const last = live.update();
  cell.answer();
  await Promise.all([update, skipped, idle()]);
  cell.answer();
  await last;
  assert.deepEqual(cell.asked, ["2", "3"]);
  assert.deepEqual(cell.texts, ["a warning", "square 9"]);
});

test("an answer that arrives after the cell was run again is dropped", async () => {
  const { cell, live, update } = await moved();
  cell.execute();
  cell.answer();
  await update;
  assert.deepEqual(cell.texts, ["a warning", "square 1"]);
  assert.equal(live.chosen.size, 0);
});

test("outputs are marked as stale when the program fails", async () => {
  const { cell, update } = await moved();
  cell.fail(new Error("panic"));
  await assert.rejects(update, /panic/);
  assert.equal(cell.area.dataset.faultlineState, "stale");
});
