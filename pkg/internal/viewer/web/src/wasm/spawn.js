// Runs cells, each in a worker of its own: that is the only way to stop one
// that never returns, and it gives its memory back at once.

import script from "script:./process.js";

/**
 * @typedef {object} Program
 * @property {WebAssembly.Module} module
 * @property {string[]} argv
 * @property {Record<string, string>} env
 * @property {number} memory the most bytes that it may use
 * @property {number} [copies] how many copies may share the runs of an experiment
 * @property {number} [beside] how many of them may help with a search, while the program works too
 * @property {string} [share] makes it the copy of an experiment; see pkg/experiment/workers_js.go
 * @typedef {{share: string, repeat: string}} Order see pkg/internal/system/copies
 */

// The worker's script is a part of this one, because a page that is opened as a file may not start a worker from another file.
const address = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));

/** A worker, and a promise that is broken if it cannot be started. */
const hire = () => {
  const worker = new Worker(address);
  /** @type {Promise<never>} */
  const failed = new Promise((_, reject) =>
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      reject(new Error("The browser could not start the cell's program: reload the page, and run the cell again."));
    }),
  );
  failed.catch(() => {}); // heard when the worker is used
  return { worker, failed };
};

let spare = hire(); // starts while another one works

/**
 * @param {Program} program
 * @param {(fd: number, data: Bytes) => void} write
 * @param {AbortSignal} signal ends the program
 * @param {(report: string) => void} [hear] gets the reports of a copy
 * @returns {Promise<number>} its exit code
 */
export const spawn = async (program, write, signal, hear) => {
  signal.throwIfAborted();
  const { worker, failed } = spare,
    ended = new AbortController();
  spare = hire();
  /** @type {Map<number, () => void>} ends a copy, by ticket */
  const stops = new Map();
  try {
    return await new Promise((resolve, reject) => {
      failed.catch(reject);
      signal.addEventListener("abort", () => reject(signal.reason), { signal: ended.signal });
      worker.addEventListener(
        "message",
        ({ data }) => {
          const pass = (/** @type {string} */ report) => worker.postMessage({ ticket: data.ticket, report });
          if (data.fd) write(data.fd, data.data);
          else if (data.order) stops.set(data.ticket, copy(program, data.order, pass));
          else if (data.stop) stops.get(data.stop)?.();
          else if ("report" in data) hear?.(data.report);
          else resolve(data.exit);
        },
        { signal: ended.signal },
      );
      worker.postMessage(program);
    });
  } finally {
    ended.abort();
    stops.forEach((stop) => stop());
    worker.terminate();
  }
};

/**
 * Starts a copy, and returns the function that ends it. What the copy prints is discarded. Its last
 * report is empty, also if it fails, and the program then does the missing work itself.
 * @type {(program: Program, order: Order, hear: (report: string) => void) => () => void}
 */
const copy = (program, { share, repeat }, hear) => {
  const stopped = new AbortController();
  const memory = program.memory / (program.copies ?? 1);
  const env = { ...program.env, FAULTLINE_REPEAT: repeat };
  const end = () => hear("");
  spawn({ ...program, env, share, copies: 0, memory }, () => {}, stopped.signal, hear).then(end, end);
  return () => stopped.abort();
};
