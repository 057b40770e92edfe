// Go's compiler and linker. They run in the kernels' worker, where the packages
// are, one after the other in the same memory (see pkg/internal/site/memory.go).

import "go:wasm_exec.js";
import { mount } from "../../wasm/files.js";

/** @type {Map<string, Bytes>} */
const files = new Map();
const memory = new WebAssembly.Memory({ initial: (176 << 20) >> 16 }); // enough to link a usual cell; it grows
let used = false,
  printed = "";
mount(files, (_, data) => {
  printed += new TextDecoder().decode(data);
});

/** @type {(module: WebAssembly.Module, argv: string[], given: Map<string, Bytes>, signal: AbortSignal) => Promise<Bytes>} */
const run = async (module, argv, given, signal) => {
  await new Promise((resolve) => setTimeout(resolve)); // hears of an interrupt
  signal.throwIfAborted();
  for (const [path, data] of given) files.set(path, data);
  if (used) new Uint8Array(memory.buffer).fill(0);
  used = true;
  printed = "";
  let exit = 0;
  const go = Object.assign(new Go(), { argv, env: { GOGC: "off", GOMEMLIMIT: "300MiB" } }); // it ends before collecting would pay
  go.exit = (code) => {
    exit = code;
  };
  try {
    await go.run(await WebAssembly.instantiate(module, { gojs: { ...go.importObject.gojs, memory } }));
  } finally {
    go._scheduledTimeouts.forEach((timer) => clearTimeout(timer));
  }
  const result = files.get("/out");
  files.delete("/out");
  if (exit !== 0 || !result) throw new Error(printed.trim());
  return result;
};

/** @type {Promise<unknown>} */
let turn = Promise.resolve();

/**
 * Returns the file /out that a tool writes. An error is what the tool has printed.
 * @type {typeof run}
 */
export const runTool = (...args) => {
  const result = turn.then(() => run(...args));
  turn = result.catch(() => {});
  return result;
};
