// Runs the faultline command where JupyterLab runs, through our server
// extension: no kernel is needed, and one that is busy is not waited for.

const cure = "stop JupyterLab and start it again with “go run . lab”";

/**
 * @typedef {object} Answer
 * @property {number} code the exit status: 0 or 1 where the command did its work
 * @property {string} out
 * @property {string} err
 */

/**
 * What the command says on stderr, without its name.
 * @param {string} err
 */
const sentence = (err) => err.trim().replace(/^faultline: /, "") || "the faultline command ended without a message";

/**
 * @param {typeof import("@jupyterlab/services").ServerConnection} ServerConnection
 * @param {import("@jupyterlab/services").ServerConnection.ISettings} settings
 */
export const commandOf = (ServerConnection, settings) =>
  /**
   * Returns what the command prints. An error's message is a sentence to show.
   * @param {string[]} args
   * @param {AbortSignal} [signal] ends the command
   * @returns {Promise<string>}
   */
  async (args, signal) => {
    const request = { method: "POST", body: JSON.stringify({ args }), signal };
    const response = await ServerConnection.makeRequest(settings.baseUrl + "faultline/run", request, settings);
    if (!response.ok) {
      throw new Error(`JupyterLab's server does not run faultline (${response.status} ${response.statusText}): ${cure}`);
    }
    /** @type {Answer} */
    const { code, out, err } = await response.json();
    if (code !== 0 && code !== 1) throw new Error(sentence(err));
    return out;
  };
