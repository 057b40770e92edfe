// The worker in which the kernels of all notebooks live (pkg/internal/site/kernel/wasm).
// It downloads what they ask for, and compiles, links and runs their programs.

import "go:wasm_exec.js";
import { decompressor, NoDecompressorError } from "../../browser/gzip.js";
import { spawn } from "../../wasm/spawn.js";
import { byRows } from "./columns.js";
import { root } from "./root.js";
import { runTool } from "./tools.js";

const memory = 768 << 20;
const copies = Math.min(navigator.hardwareConcurrency, 4);
const beside = self.name === "phone" ? 0 : copies - 1; // session.js chooses the name
const encoder = new TextEncoder();

const notDownloaded =
  "a part of Go could not be downloaded: check the network, and run the cell again or reload the page";

/** @type {(name: string, cache: RequestCache) => Promise<Response>} */
const get = async (name, cache) => {
  const response = await fetch(new URL(`page/${name}`, root), { cache }).catch(() => null);
  if (!response?.ok) throw new Error(notDownloaded);
  return response;
};

/** @type {Promise<{First: string, Programs: Record<string, string>, Sizes: Record<string, number>}>} */
const index = get("go.json", "no-cache").then((response) => response.json());
const loading = { done: 0, total: 0 };

/**
 * Downloads a file and decompresses it, and tells the page how far all downloads are.
 * The file is named by its content, so a cached copy of any age will do.
 * @template T
 * @param {string} name
 * @param {(response: Response) => Promise<T>} read
 * @param {RequestCache} cache
 * @returns {Promise<T>}
 */
const download = async (name, read, cache = "force-cache") => {
  let left = (await index).Sizes[name];
  if (loading.done === loading.total) loading.done = loading.total = 0;
  loading.total += left;
  const count = (/** @type {number} */ bytes) => {
    left -= bytes;
    loading.done += bytes;
    postMessage({ loading });
  };
  try {
    const counter = new TransformStream({
      transform: (chunk, out) => {
        count(chunk.length);
        out.enqueue(chunk);
      },
    });
    const body = (await get(name, cache)).body?.pipeThrough(counter).pipeThrough(await decompressor());
    return await read(new Response(body, { headers: { "Content-Type": "application/wasm" } }));
  } catch (cause) {
    if (cause instanceof NoDecompressorError) throw cause;
    // the file was cut short, or failed gzip's checksum; a cache may hold the bad copy
    if (cache === "reload") throw new Error(notDownloaded, { cause });
    return download(name, read, "reload");
  } finally {
    count(left);
  }
};

/**
 * Remembers what was made for a name, unless that has failed.
 * @template T
 * @param {(name: string) => Promise<T>} make
 */
const remembered = (make) => {
  /** @type {Map<string, Promise<T>>} */
  const made = new Map();
  return (/** @type {string} */ name) => {
    const promise = made.get(name) ?? make(name);
    made.set(name, promise);
    promise.catch(() => made.delete(name));
    return promise;
  };
};

const bytesOf = async (/** @type {Response} */ response) => new Uint8Array(await response.arrayBuffer());
const load = remembered((name) => download(name, bytesOf));
const loadObjects = remembered((name) => download(name, (response) => bytesOf(response).then(byRows)));
const moduleOf = remembered(async (name) => download((await index).Programs[name], WebAssembly.compileStreaming));

/**
 * The files from which the compiler or the linker reads packages.
 * @param {Record<string, string>} archives by import path
 * @param {(name: string) => Promise<Bytes>} read
 */
const packages = async (archives, read) => {
  const config = Object.entries(archives)
    .map(([path, name]) => `packagefile ${path}=/${name}.a\n`)
    .join("");
  const files = new Map([["/importcfg", encoder.encode(config)]]);
  await Promise.all(Object.values(archives).map(async (name) => files.set(`/${name}.a`, await read(name))));
  return files;
};

/** @type {(name: string, args: string[], files: Map<string, Bytes>, signal: AbortSignal) => Promise<Bytes>} */
const tool = async (name, args, files, signal) =>
  runTool(await moduleOf(name), [name, "-importcfg=/importcfg", "-o=/out", ...args], files, signal);

/**
 * @typedef {object} Order
 * @property {string} cell the program as the cells give it
 * @property {string} source the same, as it is compiled
 * @property {Record<string, string>} compiler its archives
 * @property {Record<string, string>} linker its archives
 * @property {string[] | null} args
 * @property {Record<string, string>} env
 * @property {boolean} ahead only begin to build it
 */

/** @type {(order: Order, signal: AbortSignal) => Promise<WebAssembly.Module>} */
const build = async ({ cell, source, compiler, linker }, signal) => {
  if (cell === (await index).First) return moduleOf("first"); // see pkg/internal/site/first.go
  moduleOf("compile"); // the largest file starts first
  const compile = async () =>
    tool(
      "compile",
      ["-p=main", "-complete", "-pack", "/main.go"],
      (await packages(compiler, load)).set("/main.go", encoder.encode(source)),
      signal,
    );
  const [object, linked] = await Promise.all([compile(), packages(linker, loadObjects), moduleOf("link")]);
  return WebAssembly.compile(await tool("link", ["-s", "-w", "/main.a"], linked.set("/main.a", object), signal));
};

/** @type {{source: string, module: Promise<WebAssembly.Module>, stop: AbortController} | undefined} */
let expected; // the program that was built ahead; any other order ends its build

/** @type {Map<string, WebAssembly.Module>} the programs that ran last, by source: a control runs one again */
const recent = new Map();

/** @type {(source: string, module: WebAssembly.Module) => void} */
const keep = (source, module) => {
  recent.delete(source);
  recent.set(source, module);
  if (recent.size > 6) recent.delete([...recent.keys()][0]);
};

/**
 * The Machine of pkg/internal/site/kernel.
 * @type {(order: Order, write: (fd: number, data: Bytes) => void, signal: AbortSignal) => Promise<number>}
 */
const run = async (order, write, signal) => {
  const { args, env } = order,
    start = performance.now();
  const kept = recent.get(order.source);
  if (!kept && expected?.source !== order.source) expected?.stop.abort();
  const ready = kept ? Promise.resolve(kept) : expected?.stop.signal.aborted ? undefined : expected?.module;
  if (order.ahead) {
    if (ready) return 0;
    const stop = new AbortController();
    expected = { source: order.source, module: build(order, stop.signal), stop };
    expected.module.catch(() => {}); // a failure is told when the cell is run
    return 0;
  }
  const building = ready?.catch(() => build(order, signal)) ?? build(order, signal);
  /** @type {Promise<never>} an interrupt does not wait for downloads */
  const interrupted = new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  const module = await Promise.race([building, interrupted]),
    built = performance.now();
  keep(order.source, module);
  const exit = await spawn(
    { module, argv: ["faultline", ...(args ?? [])], env: { GOGC: "400", ...env }, memory, copies, beside },
    write,
    signal,
  );
  postMessage({ took: { ahead: Boolean(ready), build: built - start, run: performance.now() - built } });
  return exit;
};

/**
 * @typedef {object} Kernels
 * @property {(kernel: string, request: Content, send: (type: string, content: Content) => void) => void} handle
 * @property {(kernel: string, forGood: boolean) => void} interrupt
 */

/** @type {Promise<Kernels>} */
const kernels = new Promise((resolve) => {
  const start = async () => {
    const module = moduleOf("wasm");
    /** @type {any} Go adds its functions */
    const host = { index: await index, load, run, ready: () => resolve(host) };
    Object.assign(globalThis, { host });
    const go = Object.assign(new Go(), { env: { GOGC: "1000", GOMEMLIMIT: "200MiB" } });
    const instance = await WebAssembly.instantiate(await module, go.importObject);
    /** @type {WebAssembly.Memory} */ (instance.exports.mem).grow((64 << 20) >> 16); // Go's own small steps are slow
    await go.run(instance);
    throw new Error("the kernel has ended");
  };
  start().catch(reportError);
});

addEventListener("message", async ({ data: { kernel, request, ticket, forGood, preload } }) => {
  if (preload) return void moduleOf(preload);
  const { handle, interrupt } = await kernels;
  if (request) handle(kernel, request, (type, content) => postMessage({ ticket, type, content }));
  else interrupt(kernel, forGood);
});
