// The Course of the lab. It runs the faultline command through our server extension, so it
// needs no kernel and does not wait for one that is busy.

import { ServerConnection } from "@jupyterlab/services";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */
/** @import { Course } from "../../host.js" */

const cure = "stop JupyterLab and start it again with “go run . lab”";

/**
 * What the command says on stderr, without its name.
 * @param {string} err
 */
const sentence = (err) => err.trim().replace(/^faultline: /, "") || "the faultline command ended without a message";

/** @type {(app: JupyterFrontEnd) => Course} */
export const serverCourse = ({ serviceManager: { serverSettings } }) => {
  /** @type {(args: string[], signal?: AbortSignal) => Promise<string>} Returns what the command prints. */
  const run = async (args, signal) => {
    const request = { method: "POST", body: JSON.stringify({ args }), signal };
    const response = await ServerConnection.makeRequest(
      serverSettings.baseUrl + "faultline/run",
      request,
      serverSettings,
    );
    if (!response.ok) {
      throw new Error(
        `JupyterLab's server does not run faultline (${response.status} ${response.statusText}): ${cure}`,
      );
    }
    /** @type {{code: number, out: string, err: string}} */
    const { code, out, err } = await response.json();
    if (code !== 0 && code !== 1) throw new Error(sentence(err)); // 1 means that a check has failed
    return out;
  };
  return {
    list: async (signal) => JSON.parse(await run(["list", "--json"], signal)),
    grade: async (path, signal) =>
      (await run(["grade", "--", path], signal))
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    hint: async (path, { check, pointer }, signal) =>
      JSON.parse(await run(["hint", "--json", "--check", check, "--pointer", pointer, "--", path], signal)),
    hintsGiven: async (name, signal) => JSON.parse(await run(["hint", "--json", "--again", name], signal)),
    reset: (path) => run(["reset", "--", path]),
  };
};
