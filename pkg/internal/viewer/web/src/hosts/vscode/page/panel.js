// Draws what ../panel.js sends: a verdict with its debugger, hints, or a message.

import { hints } from "../../../components/exercise/views.js";
import { html } from "../../../dom.js";
import { textOf } from "../../../outputs.js";
import { Slot } from "./slot.js";
import { applyStyles } from "./theme.js";

/** @import { PanelContent } from "../types.js" */

const vscode = acquireVsCodeApi();
const main = html("main", { class: "faultline-panel", "aria-live": "polite" });
/** @type {Slot[]} */
let slots = [];

/**
 * Shows a card. The grader has escaped all text from the notebook, and this page runs no inline script.
 * @type {import("./slot.js").Surroundings["showOther"]}
 */
const showOther = (place, data) => {
  place.innerHTML = textOf(data["text/html"]);
  return "text/html" in data;
};

/** @param {PanelContent} content */
const show = (content) => {
  for (const slot of slots) slot.dispose();
  slots = [];
  if ("hints" in content) main.replaceChildren(...hints(content.hints));
  else if ("message" in content)
    main.replaceChildren(html("p", { class: content.isProblem && "faultline-problem" }, content.message));
  else {
    slots = content.outputs.map(() => new Slot({ showOther, reveal: (place) => vscode.postMessage({ place }) }));
    main.replaceChildren(...slots.map(({ node }) => node));
    content.outputs.forEach((data, i) => slots[i].show({ data }));
  }
};

await applyStyles(new URL("style.css", import.meta.url));
document.body.append(main);
addEventListener("message", ({ data }) => show(data));
vscode.postMessage({});
