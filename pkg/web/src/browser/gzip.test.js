import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { constants, gzipSync } from "node:zlib";
import { decompressor, gunzip } from "./gzip.js";

const text = readFileSync(new URL("../components/scene/scene.js", import.meta.url));
const noise = createHash("shake128", { outputLength: 70_000 }).update("seed").digest();

test("every kind of block is decoded", () => {
  for (const content of [Buffer.alloc(0), Buffer.alloc(100_000), noise, Buffer.concat([text, text, noise, text])])
    for (const options of [{ level: 0 }, { level: 1 }, { level: 9 }, { strategy: constants.Z_FIXED }])
      assert.ok(content.equals(gunzip(gzipSync(content, options))), `${content.length} bytes`);
});

test("a file that is cut short or changed is refused", () => {
  const file = gzipSync(text.subarray(0, 1000));
  for (let i = 0; i < file.length; i++) assert.throws(() => gunzip(file.subarray(0, i)), /damaged/);
  for (let i = 10; i < file.length; i++) assert.throws(() => gunzip(file.with(i, file[i] ^ 255)), /damaged/);
});

test("a stream is decompressed without DecompressionStream", async () => {
  globalThis.DecompressionStream = undefined;
  const file = gzipSync(text),
    stream = ReadableStream.from([file.subarray(0, 99), file.subarray(99)]);
  assert.equal(await new Response(stream.pipeThrough(decompressor())).text(), String(text));
});
