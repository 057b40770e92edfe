// Runs the programs that pkg/internal/site/prebuilt has built. A cell is named by the element that holds its outputs.

import { NoDecompressorError } from "../../browser/gzip.js";
import { html } from "../../dom.js";
import { replaced } from "../../errors.js";
import { download } from "./download.js";

/** @import { Input, Output, Reply } from "../../host.js" */

const memory = 384 << 20; // bytes
const timeLimit = 60_000; // milliseconds

/**
 * Separates the records of pkg/internal/viewer/live from the text that was printed between them.
 * @type {(stdout: string, marker: string) => Reply}
 */
const readRecords = (stdout, marker) => {
  const [first, ...records] = stdout.split(marker);
  /** @type {Output[]} */
  const outputs = [{ text: first }];
  for (const record of records) {
    const end = record.indexOf("\n"),
      content = record.slice(1, end);
    if (record.startsWith("A")) return { outputs: [], answer: content };
    outputs.push({ data: JSON.parse(content) }, { text: record.slice(end + 1) });
  }
  return { outputs: outputs.filter(({ text }) => text !== "") };
};

/** @type {(cause: unknown) => never} A reload helps if a new version of the site has replaced the files. */
export const failToLoad = (cause) => {
  if (cause instanceof NoDecompressorError) throw cause;
  throw new Error("The simulator could not be loaded. Check the network and try again, or reload the page.", { cause });
};

export class Programs {
  /** @type {string[]} */
  #addresses = JSON.parse(document.getElementById("programs")?.textContent ?? "[]");
  /** @type {Map<string, Promise<[typeof import("../../wasm/spawn.js"), WebAssembly.Module]>>} by address */
  #loading = new Map();
  /** @type {Map<string, AbortController>} the latest run for each cell and viewer */
  #running = new Map();
  #status = document.body.appendChild(html("div", { class: "loading", role: "status" }));

  /** @param {HTMLElement} cell */
  #address(cell) {
    return this.#addresses[Number(cell.dataset.program)];
  }

  /**
   * Reports whether the cell's program has been requested, so that running it downloads nothing more.
   * @param {HTMLElement} cell
   */
  isRequested(cell) {
    return this.#loading.has(this.#address(cell));
  }

  /**
   * Downloads and compiles the cell's program, once. After a failure, the next call tries again.
   * @param {HTMLElement} cell
   */
  load(cell) {
    const address = this.#address(cell);
    let loading = this.#loading.get(address);
    if (loading) return loading;
    this.#status.textContent = "Loading the simulator…";
    loading = Promise.all([
      import("../../wasm/spawn.js"),
      WebAssembly.compileStreaming(download(address, "application/wasm")),
    ])
      .catch((cause) => {
        this.#loading.delete(address);
        return failToLoad(cause);
      })
      .finally(() => this.#status.replaceChildren());
    this.#loading.set(address, loading);
    return loading;
  }

  /**
   * Runs the cell's program, and stops the run that this one replaces.
   * @param {HTMLElement} cell
   * @param {Input} input
   */
  async repeat(cell, input) {
    const { cell: index, entry = "" } = cell.dataset,
      key = `${index} ${input.key ?? ""}`,
      run = new AbortController();
    this.#running.get(key)?.abort(replaced());
    this.#running.set(key, run);
    const [{ spawn }, module] = await this.load(cell);
    const marker = crypto.getRandomValues(new Uint32Array(4)).join("-") + ":";
    const env = { GOGC: "400", FAULTLINE_CELL: entry, FAULTLINE_REPEAT: JSON.stringify({ ...input, marker }) };
    /** @type {Bytes[][]} by file descriptor */
    const written = [[], [], []];
    const timer = setTimeout(
      () => run.abort(new Error("The simulation was stopped after a minute. Try smaller values.")),
      timeLimit,
    );
    const program = { module, argv: ["faultline"], env, memory, copies: Math.min(navigator.hardwareConcurrency, 4) };
    const exit = await spawn(program, (fd, data) => written[fd]?.push(data), run.signal).finally(() =>
      clearTimeout(timer),
    );
    const [, stdout, stderr] = await Promise.all(written.map((pieces) => new Blob(pieces).text()));
    if (exit !== 0)
      throw new Error(stderr.split("\n\ngoroutine ")[0].trim() || `The simulation ended with exit status ${exit}.`);
    const reply = readRecords(stdout, marker);
    if (input.key && !reply.answer) throw new Error(`With these values, the cell does not show ${input.key}.`);
    return reply;
  }
}
