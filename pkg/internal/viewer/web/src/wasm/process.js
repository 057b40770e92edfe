// A worker that runs the program of one cell and is then thrown away. spawn.js starts it.

import "go:wasm_exec.js";
import { mount } from "./files.js";

const batch = 64 << 10; // so many bytes go out as they are printed, the rest in pieces of this size
const flood = 96 << 20; // more than the kernel takes: it is about to end this worker
const displays = 3; // beside stdout and stderr
const encoder = new TextEncoder();

const waiting = { fd: 1, data: new Uint8Array(batch), length: 0 };
let printed = 0;

const flush = () => {
  if (waiting.length > 0) postMessage({ fd: waiting.fd, data: waiting.data.slice(0, waiting.length) });
  waiting.length = 0;
};

/** @type {(fd: number, data: Bytes) => void} */
const print = (fd, data) => {
  if (printed > flood) return;
  const isEarly = printed < batch; // also the write that reaches the limit, or the page would not learn of it
  if (fd !== displays) printed += data.length;
  if (fd !== waiting.fd || waiting.length + data.length > batch) flush();
  if (isEarly || data.length > batch || fd === displays) return postMessage({ fd, data: data.slice(0, flood) });
  waiting.fd = fd;
  waiting.data.set(data, waiting.length);
  waiting.length += data.length;
  if (fd === 2 && data[0] === 0) flush(); // the kernel times the announcements of initialisers
};

/**
 * Ends the program for a reason that its runtime cannot know, in the runtime's words.
 * @param {string} why
 */
const fatal = (why) => {
  print(
    2,
    encoder.encode(`fatal error: ${/call stack|recursion/.test(why) ? "stack overflow" : why}\n\ngoroutine 1:\n`),
  );
  flush();
  postMessage({ exit: 2 });
};

/** @type {Map<number, (report: string) => void>} who listens to a copy or has yielded, by ticket */
const listeners = new Map();
let tickets = 0;

/** @param {{ticket: number, report: string}} message An empty report is the last one. */
const hear = ({ ticket, report }) => {
  const then = listeners.get(ticket);
  if (!report) listeners.delete(ticket);
  then?.(report);
};

/** @type {(order: import("./spawn.js").Order, then: (report: string) => void) => () => void} */
const start = (order, then) => {
  const ticket = ++tickets;
  listeners.set(ticket, then);
  postMessage({ order, ticket });
  return () => {
    listeners.delete(ticket);
    postMessage({ stop: ticket });
  };
};

const loop = new MessageChannel(); // a timer would wait for at least 4 ms
loop.port1.onmessage = ({ data }) => hear(data);

/** @param {() => void} then is called after the worker has had a turn to receive messages */
const yieldTo = (then) => {
  listeners.set(++tickets, then);
  loop.port2.postMessage({ ticket: tickets, report: "" });
};

/** @param {import("./spawn.js").Program} program */
const run = async ({ module, argv, env, memory, copies = 0, beside = 0, share }) => {
  const { FAULTLINE_REPEAT: faultlineRepeat, ...variables } = env;
  mount(new Map(), print);
  Object.assign(globalThis, {
    // for pkg/nb, pkg/experiment and pkg/internal/system/copies
    faultlineShow: (/** @type {string} */ json) => print(displays, encoder.encode(json)),
    faultlineCopies: copies > 1 && { count: copies, beside, start, yield: yieldTo },
    faultlineReport: (/** @type {string} */ report) => postMessage({ report }),
    faultlineShare: share,
    faultlineRepeat,
  });
  const go = Object.assign(new Go(), { argv, env: { GOMEMLIMIT: String(Math.floor(0.78 * memory)), ...variables } }); // collects before the limit is near
  go.exit = (exit) => {
    flush();
    postMessage({ exit });
  };
  const { gojs } = go.importObject,
    grown = gojs["runtime.resetMemoryDataView"];
  gojs["runtime.resetMemoryDataView"] = (stack) => {
    grown(stack);
    if (go.mem.byteLength > memory) throw new Error("out of memory");
  };
  const instance = await WebAssembly.instantiate(module, go.importObject);
  /** @type {WebAssembly.Memory} */ (instance.exports.mem).grow((memory / 3) >> 16); // Go's own small steps are slow
  setInterval(() => {
    // runs only while all goroutines wait
    if (go.exited || go._scheduledTimeouts.size > 0 || listeners.size > 0) return;
    go._pendingEvent = { id: 0 }; // tells the runtime that no event will come: it reports the deadlock
    go._resume();
  }, 100);
  await go.run(instance);
};

addEventListener("error", (event) => {
  event.preventDefault();
  fatal(event.message);
});
addEventListener("message", ({ data }) => {
  if (data.module) run(data).catch((error) => fatal(error.message));
  else hear(data);
});
