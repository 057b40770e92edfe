// The page's side of kernels.js: one worker, and a session in it for each notebook.

/** @typedef {(type: string, content: Content) => void} Publish */

/** Tells of downloads, by the event "loading", of each "request", and of a running cell's "long output". */
export const news = new EventTarget();

/** @type {Map<number, Publish>} requests that are under way, by ticket */
const open = new Map();
let tickets = 0;

const shownAtOnce = 64 << 10; // bytes; limit.Head

/** @type {Worker | undefined} */
let worker;

const host = () => {
  if (worker) return worker;
  // A phone or a tablet has many cores but little memory, and a worker cannot ask for the pointer.
  const name = matchMedia("(pointer: coarse)").matches ? "phone" : "";
  worker = new Worker(new URL("kernels.js", import.meta.url), { type: "module", name });
  worker.addEventListener("message", ({ data }) => {
    if (data.loading) news.dispatchEvent(new CustomEvent("loading", { detail: data.loading }));
    else if (data.took) performance.mark("faultline-cell", { detail: data.took });
    else open.get(data.ticket)?.(data.type, data.content);
  });
  worker.addEventListener("error", (event) => {
    // the next request tries a new one
    worker?.terminate();
    worker = undefined;
    for (const hear of open.values())
      hear("broken", { why: event.message?.replace(/^.*Error: /, "") ?? "its scripts could not be loaded" });
  });
  return worker;
};

/** Downloads the first program of the course (pkg/internal/site/first.go), which then need not wait behind the compiler. */
export const preloadFirst = () => host().postMessage({ preload: "first" });

/** Resolves when no request is under way. */
export const idle = async () => {
  while (open.size > 0) await new Promise((resolve) => setTimeout(resolve, 500));
};

export class Session {
  #kernel = String(++tickets);

  /**
   * Returns the reply. Ask for one thing at a time.
   * @param {Content} request a Request of pkg/internal/site/kernel
   * @param {Publish} publish
   * @returns {Promise<Content>}
   */
  ask(request, publish) {
    const ticket = ++tickets;
    news.dispatchEvent(new Event("request"));
    return new Promise((resolve) => {
      let printed = 0;
      open.set(ticket, (type, content) => {
        if (type === "stream" && (printed += new Blob([content.text]).size) >= shownAtOnce) {
          setTimeout(() => open.has(ticket) && news.dispatchEvent(new Event("long output")), 2000);
        }
        if (type === "broken") {
          const evalue = `The kernel has failed (${content.why}). Run the notebook again from its first cell.`;
          publish("error", (content = { ename: "failed", evalue, traceback: [evalue] }));
        } else if (type !== "reply") return publish(type, content);
        open.delete(ticket);
        resolve({ status: "error", ...content });
      });
      host().postMessage({ kernel: this.#kernel, ticket, request });
    });
  }

  interrupt() {
    worker?.postMessage({ kernel: this.#kernel });
  }

  close() {
    worker?.postMessage({ kernel: this.#kernel, forGood: true });
  }
}

/**
 * Executes code in a session of its own.
 * @param {Content} request
 * @param {Publish} publish
 * @param {AbortSignal} [signal]
 */
export const executeOnce = async (request, publish, signal) => {
  signal?.throwIfAborted();
  const session = new Session();
  signal?.addEventListener("abort", () => session.close());
  const reply = await session.ask({ msg_type: "execute_request", ...request }, publish);
  session.close();
  return reply;
};
