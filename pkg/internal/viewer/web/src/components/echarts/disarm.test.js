import assert from "node:assert/strict";
import test from "node:test";
import { disarm } from "./disarm.js";

test("scripts, functions, links and HTML tooltips are removed", () => {
  const option = {
    title: { text: "Loss", link: "javascript:x" },
    tooltip: { formatter: "a<br>b" },
    yAxis: { formatter: "__f__x__f__" },
  };
  const { content, hadScript } = disarm(JSON.stringify({ scripts: ["x"], charts: [{ script: "x", option }] }));
  assert.deepEqual(content, {
    charts: [
      { option: { title: { text: "Loss" }, tooltip: { formatter: "a\nb", renderMode: "richText" }, yAxis: {} } },
    ],
  });
  assert.equal(hadScript, true);
});

test("a harmless chart stays as it is", () => {
  const content = { charts: [{ option: { axisPointer: { link: [{ xAxisIndex: "all" }] } } }] };
  assert.deepEqual(disarm(JSON.stringify(content)), { content, hadScript: false });
});
