// Messages in a corner of the page. Only the newest is visible, and dismissing it uncovers the one before.
// (JupyterLab's own notifications are cut off after 140 characters.)

import { button, html } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { idle, news } from "./session.js";

const list = html("section", {
  class: "faultline-notices jp-ThemedContainer",
  "aria-label": "Messages",
  "aria-live": "polite",
});
document.body.append(list);

/** @type {Map<string, HTMLElement>} by topic */
const shown = new Map();

/** @param {string} topic */
export const dismiss = (topic) => shown.get(topic)?.remove();

/**
 * Shows a message in place of the previous one on the same topic.
 * @param {string} topic
 * @param {string} text
 * @param {Record<string, () => unknown>} [actions] by the label of their button
 * @param {{waits?: boolean}} [options] a message that waits covers no other
 */
export const notify = (topic, text, actions = {}, { waits } = {}) => {
  const notice = html("div", {}, html("p", {}, text));
  for (const [label, act] of Object.entries({ ...actions, Dismiss: () => {} })) {
    notice.append(
      button(label, () => {
        notice.remove();
        attempt(act);
      }),
    );
  }
  dismiss(topic);
  shown.set(topic, notice);
  if (waits) list.prepend(notice);
  else list.append(notice);
};

/**
 * Runs an action, and shows its error if it fails.
 * @param {() => unknown} act
 */
export const attempt = async (act) => {
  try {
    await act();
  } catch (error) {
    notify("error", messageOf(error));
  }
};

/** Whether this is Safari, or another browser with its engine, as all on iOS are. */
export const isWebKit = /AppleWebKit/.test(navigator.userAgent) && !/Chrom(e|ium)\//.test(navigator.userAgent);

/**
 * WebKit does not terminate a worker that is in a WebAssembly loop, and a page cannot see whether it has.
 * In WebKitGTK, the worker even survives a reload and the closing of its tab.
 * @param {() => Promise<void>} save
 */
export const warnAfterStop = (save) => {
  if (!isWebKit) return;
  notify(
    "stop",
    "This browser cannot stop a cell that is in an endless loop: the loop goes on using the processor in the background. " +
      "If the computer stays busy, save, quit the browser and start it again. Reloading or closing the tab may not be enough.",
    { Save: save },
  );
};

news.addEventListener("long output", async () => {
  notify(
    "output",
    "A cell has printed 64 KB, so it shows nothing more until it ends. If it is in an endless loop, press ■ to stop it.",
  );
  await idle();
  dismiss("output");
});
