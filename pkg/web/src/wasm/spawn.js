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
 * @property {string} [share] makes it such a copy; see pkg/experiment/workers_js.go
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
 * @returns {Promise<number>} its exit code
 */
export const spawn = async (program, write, signal) => {
  signal.throwIfAborted();
  const { worker, failed } = spare,
    ended = new AbortController();
  spare = hire();
  try {
    return await new Promise((resolve, reject) => {
      failed.catch(reject);
      signal.addEventListener("abort", () => reject(signal.reason), { signal: ended.signal });
      worker.addEventListener(
        "message",
        async ({ data }) => {
          if (data.fd) write(data.fd, data.data);
          else if (data.share)
            worker.postMessage({ ticket: data.ticket, printed: await copy(program, data.share, ended.signal) });
          else resolve(data.exit);
        },
        { signal: ended.signal },
      );
      worker.postMessage(program);
    });
  } finally {
    ended.abort();
    worker.terminate();
  }
};

/**
 * What a copy prints; nothing if it fails, and the program then does the work itself.
 * @type {(program: Program, share: string, signal: AbortSignal) => Promise<string>}
 */
const copy = async (program, share, signal) => {
  let printed = "";
  const memory = program.memory / (program.copies ?? 1);
  const env = { ...program.env, FAULTLINE_ANNOUNCE: "" }; // see pkg/program/startup.go
  const exit = await spawn(
    { ...program, env, share, copies: 0, memory },
    (_, data) => {
      printed += new TextDecoder().decode(data);
    },
    signal,
  ).catch(() => 1);
  return exit === 0 ? printed : "";
};
