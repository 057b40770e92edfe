import assert from "node:assert/strict";
import { test } from "node:test";
import { locate } from "./locate.js";

const header = "func (n *Node) Timer(env sim.Env, name string) {",
  send = "\tenv.Send(0, Ping{})",
  body = ["if n.late {", send, "} else {", "n.tries++", send, "}"];
const source = (...lines) => ["// Timer retries.", header, ...lines, "}", "", "func other() {", send, "}"].join("\n");
const place = { cell: 7, line: 7, text: send, declaration: [header, ...body, "}"], offset: 5 }; // the second Send

test("a line is found after its function has been edited", () => {
  const cases = [
    [body, 7],
    [body.map((line) => line.replaceAll(" ", "")), 7],
    [body.with(4, "env.Send(1, Ping{})"), 7],
    [body.with(1, "env.Send(1, Ping{})"), 7],
    [body.with(3, "n.tries--").with(4, "env.Send(1, Ping{})"), 7],
    [["if n.done {", send, "return", "}", ...body], 11],
    [body.toSpliced(4, 0, "a()", "b()"), 9],
    [body.toSpliced(1, 1), 6],
    [body.toSpliced(4, 1), 7],
  ];
  for (const [lines, line] of cases)
    assert.deepEqual(
      locate([{ source: "%%" }, { source: source(...lines) }], place),
      { index: 1, line },
      String(lines),
    );
});

test("of several declarations, the one that ran is found", () => {
  const same = { source: source(...body) };
  assert.equal(locate([{ ...same, count: 7 }, same], place).index, 0);
  assert.equal(locate([same, same], place).index, 1);
  assert.equal(locate([same, { source: source('panic("not implemented")') }], place).index, 0);
  assert.equal(locate([{ source: send, count: 7 }], place), undefined);
});
