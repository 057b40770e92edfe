import assert from "node:assert/strict";
import test from "node:test";
import { NotRun } from "../../errors.js";
import { controlType } from "../../outputs.js";
import { LiveCell } from "./live.js";

const slider = (option) => ({
  [controlType]: { kind: "slider", label: "k", options: ["1", "2", "3"], chosen: option - 1 },
});
const outputsFor = (k) => [
  { data: { "text/plain": "run " + k } },
  { data: slider(k) },
  { data: { "text/plain": "square " + k * k } },
];

/** A host whose program squares the value of its slider. It answers when the test calls answer. */
class FakeCell {
  area = { style: {}, dataset: {}, offsetHeight: 0, querySelector: () => null, querySelectorAll: () => [] };
  shown = outputsFor(1).map(({ data }) => data);
  asked = [];
  outputs() {
    return this.shown;
  }
  areas() {
    return [this.area];
  }
  replaceOutputs(outputs) {
    this.shown = outputs.map(({ data }) => data);
  }
  async settled() {}
  onExecute(listener) {
    this.execute = listener;
  }
  repeat({ values }) {
    this.asked.push(values.k);
    return new Promise((resolve, reject) => {
      this.answer = (outputs = outputsFor(values.k)) => resolve({ outputs });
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

test("a drag computes its last position, and replaces what precedes the controls too", async () => {
  const { cell, live, update } = await moved();
  const skipped = assert.rejects(live.update(), { name: "AbortError" });
  live.chosen.set("k", "3");
  const last = live.update();
  cell.answer();
  await Promise.all([update, skipped, idle()]);
  cell.answer();
  await last;
  assert.deepEqual(cell.asked, ["2", "3"]);
  assert.deepEqual(cell.texts, ["run 3", "square 9"]);
});

test("an answer that arrives after the cell was run again is dropped", async () => {
  const { cell, live, update } = await moved();
  cell.execute();
  cell.answer();
  await update;
  assert.deepEqual(cell.texts, ["run 1", "square 1"]);
  assert.equal(live.chosen.size, 0);
});

test("the program has the last word on a control's position", async () => {
  const { cell, live, update } = await moved();
  cell.answer(outputsFor(3));
  await update;
  live.update();
  await idle();
  assert.deepEqual(cell.asked, ["2", "3"]);
});

test("outputs that would displace a held slider wait for its release", async () => {
  const { cell, live, update } = await moved(),
    { promise, resolve } = Promise.withResolvers();
  live.hold("k", promise);
  cell.answer(outputsFor(2).slice(1));
  await idle();
  assert.deepEqual(cell.texts, ["run 1", "square 1"]);
  resolve();
  await update;
  assert.deepEqual(cell.texts, ["square 4"]);
});

test("outputs are marked as stale when the program fails", async () => {
  const { cell, update } = await moved();
  cell.fail(new Error("panic"));
  await assert.rejects(update, /panic/);
  assert.equal(cell.area.dataset.faultlineState, "stale");
});

test("after the cell has been run for a choice, its control hears of the run that follows", async () => {
  const cell = new FakeCell(),
    live = new LiveCell(cell),
    heard = [];
  cell.run = async () => cell.execute();
  cell.area.querySelectorAll = () => [{ dispatchEvent: ({ detail }) => heard.push([detail.label, detail.option]) }];
  live.chosen.set("k", "3");
  const activated = live.activate();
  await idle();
  assert.deepEqual(heard, [["k", "3"]]);
  cell.answer();
  await activated;
  assert.deepEqual(cell.texts, ["run 3", "square 9"]);
});

test("a move executes a cell that has not been run, once, and its last position counts", async () => {
  const cell = new FakeCell(),
    live = new LiveCell(cell),
    executions = [];
  cell.prepare = () => new Promise((resolve) => executions.push(resolve));
  const first = assert.rejects(live.choose("k", "2"), { name: "AbortError" });
  await idle();
  cell.fail(new NotRun());
  await idle();
  const last = live.choose("k", "3");
  await idle();
  assert.equal(cell.area.dataset.faultlineState, "computing");
  executions[0]();
  await idle();
  cell.answer();
  await Promise.all([first, last]);
  assert.equal(executions.length, 1);
  assert.deepEqual(cell.texts, ["run 3", "square 9"]);
});

test("a host that clears the outputs executes the cell when the slider is released", async () => {
  const cell = new FakeCell(),
    live = new LiveCell(cell),
    { promise, resolve } = Promise.withResolvers();
  let executions = 0;
  cell.run = async () => {
    executions++;
    cell.execute();
  };
  live.hold("k", promise);
  const first = live.choose("k", "2");
  await idle();
  cell.fail(new NotRun());
  await idle();
  const last = live.choose("k", "3");
  assert.equal(executions, 0);
  resolve();
  await idle();
  cell.answer();
  await Promise.all([first, last]);
  assert.equal(executions, 1);
  assert.deepEqual(cell.texts, ["run 3", "square 9"]);
});

test("a program that is still missing after its execution is not executed again", async () => {
  const cell = new FakeCell(),
    live = new LiveCell(cell);
  let executions = 0;
  cell.prepare = async () => void executions++;
  cell.repeat = () => Promise.reject(new NotRun());
  await assert.rejects(live.choose("k", "2"), NotRun);
  assert.equal(executions, 1);
});
