import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { decompressor } from "./gzip.js";

globalThis.DecompressionStream = undefined;

const text = readFileSync(new URL("../components/scene/scene.js", import.meta.url));
const decompress = async (...chunks) =>
  new Response(ReadableStream.from(chunks).pipeThrough(await decompressor())).text();

test("a stream is decompressed without DecompressionStream", async () => {
  for (const content of ["", String(text).repeat(20)]) {
    const file = gzipSync(content);
    assert.equal(await decompress(file.subarray(0, 9), file.subarray(9)), content);
  }
});

test("a file that is cut short or changed is refused", async () => {
  const file = gzipSync(text.subarray(0, 300));
  for (let i = 0; i < file.length; i++) await assert.rejects(decompress(file.subarray(0, i)), `cut at ${i}`);
  for (let i = 10; i < file.length; i++) await assert.rejects(decompress(file.with(i, file[i] ^ 255)), `byte ${i}`);
});
