import assert from "node:assert/strict";
import { test } from "node:test";
import { locate } from "./locate.js";

const header = "func (n *Node) Timer(env sim.Env, name string) {";
const source = (...body) => ["// Timer retries.", header, ...body, "}"].join("\n");
const place = { cell: 7, line: 4, text: "    env.Send(0, Ping{})", header, offset: 2 };
const send = "\tenv.Send(0, Ping{})";

test("a line is found after the notebook has changed", () => {
  const cases = [
    [[{ source: "%%" }, { source: source("n.tries++", send) }], { index: 1, line: 4 }],
    [[{ source: source("a()", "b()", "n.tries++", "env.Send(0,Ping{})") }], { index: 0, line: 6 }],
    [[{ source: source(send, send, send) }], { index: 0, line: 4 }],
    [[{ source: source("n.tries++", "env.Send(1, Ping{})") }], { index: 0, line: 4 }],
    [[{ source: source("a()", send), count: 7 }, { source: source("a()", send) }], { index: 0, line: 4 }],
    [[{ source: source("a()", send) }, { source: source("a()", send) }], { index: 1, line: 4 }],
    [[{ source: source("a()", send) }, { source: source('panic("not implemented")') }], { index: 0, line: 4 }],
    [[{ source: send, count: 7 }], undefined],
  ];
  for (const [cells, want] of cases) assert.deepEqual(locate(cells, place), want);
});
