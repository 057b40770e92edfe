// The lab opens before set-up has ended. A strip above all tabs says what works and what waits.

import { ServerConnection } from "@jupyterlab/services";
import { Widget } from "@lumino/widgets";
import { button, html } from "../../dom.js";

/** @import { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application" */
/** @import { Lesson } from "../../host.js" */
/** @typedef {{pending?: Record<string, string>, problem?: string, lessons?: Lesson[], warmUp?: string}} State see pkg/lab/setup/background.go */

/** @type {Promise<State>} The web version has no set-up, so this stays empty there. */
let state = Promise.resolve({});

const pause = () => new Promise((resolve) => setTimeout(resolve, 500));

/** @type {(step: string) => Promise<boolean>} */
export const isPending = async (step) => step in ((await state).pending ?? {});

/** @type {() => Promise<State>} It has the lessons and the warm-up while the command that lists them is being built. */
export const earlyCourse = () => state;

/** @type {(step: string) => Promise<void>} Resolves when a step has ended, whether or not it has succeeded. */
export const ended = async (step) => {
  while (await isPending(step)) await pause();
};

/** @type {(app: JupyterFrontEnd) => Promise<State>} */
const ask = ({ serviceManager: { serverSettings } }) =>
  ServerConnection.makeRequest(serverSettings.baseUrl + "faultline/setup", {}, serverSettings)
    .then((response) => (response.ok ? response.json() : {}))
    .catch(() => ({})); // JupyterLab itself reports a server that does not answer

/** @type {(pending: Record<string, string>) => string} Each message fits in two lines on a phone. */
const describe = (pending) => {
  if (pending.gonb) return "You can start reading. Cells wait until set-up has built the kernel.";
  if (pending.basics || pending.tour) return "Plain Go runs now. Simulations, Hint and Verdict wait for set-up.";
  if (pending.faultline) return "Cells run now. Hint and Verdict wait for set-up.";
  if (pending.sandbox) return "Cells and Hint work now. Verdict waits for set-up.";
  return "The lab is ready. Some cells are slower until set-up has finished.";
};

/** @param {JupyterFrontEnd} app */
const follow = async (app) => {
  let now = await (state = ask(app));
  if (!now.pending && !now.problem) return;
  const bar = html("progress", { "aria-label": "Set-up" }),
    text = html("span", { role: "status" });
  const strip = new Widget({ node: html("div", { id: "faultline-setup" }, bar, text) });
  // A shell that is still loading queues the strip, and would show it even if it has been disposed of by then.
  void app.restored.then(() => strip.isDisposed || app.shell.add(strip, "header"));
  /** @param {string} message */
  const say = (message) => text.textContent === message || text.replaceChildren(message); // a screen reader repeats each change
  while (now.pending) {
    say(describe(now.pending));
    await pause();
    now = await (state = ask(app));
  }
  if (!now.problem) return strip.dispose();
  bar.remove();
  say(`Set-up is incomplete: ${now.problem}`);
  strip.node.append(button("Close", () => strip.dispose()));
};

/** @type {JupyterFrontEndPlugin<void>} */
export const setupPlugin = {
  id: "faultline-charts:setup",
  description: "Shows what set-up is still preparing.",
  autoStart: true,
  activate: (app) => void follow(app),
};
