// The Course of the lab. It runs the faultline command through our server extension, so it
// needs no kernel and does not wait for one that is busy. Any other server runs it in a new kernel.

import { PageConfig } from "@jupyterlab/coreutils";
import { ServerConnection } from "@jupyterlab/services";
import { hintCommand } from "../../components/exercise/verdict.js";
import { ask, isOurs } from "./request.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { Course } from "../../host.js" */

const cure = "stop JupyterLab and start it again with “go run ./pkg/lab”";

/**
 * What the command says on stderr, without its name.
 * @param {string} err
 */
const sentence = (err) => err.trim().replace(/^faultline: /, "") || "the faultline command ended without a message";

/** @typedef {{code: number, out: string, err: string}} Result */
/** @typedef {(app: JupyterFrontEnd, args: string[], signal?: AbortSignal) => Promise<Result>} Runner */

/** Reports whether the server is Faultline's own, and not the user's JupyterLab with only our kernel and extension. */
export const isOurServer = () => Boolean(PageConfig.getOption("faultlineServer"));

/** @type {Runner} */
const runInServer = async ({ serviceManager: { serverSettings } }, args, signal) => {
  const request = { method: "POST", body: JSON.stringify({ args }), signal };
  const response = await ServerConnection.makeRequest(
    serverSettings.baseUrl + "faultline/run",
    request,
    serverSettings,
  );
  if (!response.ok) {
    throw new Error(`JupyterLab's server does not run faultline (${response.status} ${response.statusText}): ${cure}`);
  }
  return response.json();
};

/** @param {import("@jupyterlab/services").KernelSpec.IManager} manager */
export const kernelName = ({ specs }) => (specs?.kernelspecs.faultline ? "faultline" : "gonb");

/**
 * Says how to get our kernel for a notebook that has another one, or none.
 * @param {import("@jupyterlab/apputils").ISessionContext} sessionContext
 */
export const kernelAdvice = ({ specsManager, session }) => {
  const name = kernelName(specsManager);
  const spec = specsManager.specs?.kernelspecs[name];
  if (spec && session?.kernel?.name !== name) return `Choose “${spec.display_name}” at the top right of the notebook.`;
  return "Run “go run . kernel install --user” in Faultline's folder, and reload this page.";
};

/** @type {Runner} Starts a kernel for this one command, so that it works in the server's root folder. */
const runInKernel = async ({ serviceManager: { kernels, kernelspecs } }, args, signal) => {
  await kernelspecs.ready;
  const kernel = await kernels.startNew({ name: kernelName(kernelspecs) });
  const stop = () => void kernel.shutdown().catch(() => {}); // it may have ended already
  signal?.addEventListener("abort", stop);
  try {
    signal?.throwIfAborted();
    const reply = (await isOurs(kernel)) ? await ask(kernel, "faultline_run_request", { args }) : undefined;
    signal?.throwIfAborted();
    if (reply?.status !== "ok")
      throw new Error("Faultline's kernel does not answer: run “faultline kernel install --user”");
    return /** @type {Result} */ (/** @type {unknown} */ (reply));
  } finally {
    signal?.removeEventListener("abort", stop);
    stop();
  }
};

/** @type {(() => Promise<unknown>) | undefined} Downloads ECharts' map and extensions. The web version has them already. */
export let downloadEChartsExtras;

/** @type {(app: JupyterFrontEnd) => Course} */
export const serverCourse = (app) => {
  /** @type {(args: string[], signal?: AbortSignal) => Promise<string>} Returns what the command prints. */
  const run = async (args, signal) => {
    const { code, out, err } = await (isOurServer() ? runInServer : runInKernel)(app, args, signal);
    if (code !== 0 && code !== 1) throw new Error(sentence(err)); // 1 means that a check has failed
    return out;
  };
  /** @type {Promise<unknown> | undefined} */
  let download; // shared by the charts that need it at the same time
  downloadEChartsExtras = () => (download ??= run(["warm", "--echarts"]).finally(() => (download = undefined)));
  return {
    list: async (signal) => JSON.parse(await run(["list", "--json"], signal)),
    grade: async (path, signal) =>
      (await run(["grade", "--", path], signal))
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    hint: async (path, stuck, signal) => JSON.parse(await run([...hintCommand(stuck), "--", path], signal)),
    hintsGiven: async (name, signal) => JSON.parse(await run(["hint", "--json", "--again", name], signal)),
    reset: async (path) => JSON.parse(await run(["reset", "--json", "--", path])).backup,
  };
};
