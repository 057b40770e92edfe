// Lets VS Code's own renderers draw the outputs of a live cell that are not ours.

import { textOf } from "../../../outputs.js";

/** @import { OutputItem, RendererContext } from "vscode-notebook-renderer" */
/** @import { Surroundings } from "./slot.js" */

const renderers = {
  "text/html": "vscode.builtin-renderer",
  "text/markdown": "vscode.markdown-it-renderer",
  "image/png": "vscode.builtin-renderer",
  "image/jpeg": "vscode.builtin-renderer",
};

let items = 0;

/** @type {(mime: string, content: string) => OutputItem} */
const itemOf = (mime, content) => {
  const data = () =>
    mime.startsWith("image/")
      ? Uint8Array.from(atob(content), (c) => c.charCodeAt(0))
      : new TextEncoder().encode(content);
  return {
    id: `faultline-${++items}`,
    mime,
    metadata: {},
    text: () => content,
    json: () => JSON.parse(content),
    data,
    blob: () => new Blob([data()], { type: mime }),
  };
};

/** @type {(context: RendererContext<unknown>) => Surroundings["showOther"]} */
export const byVSCode = (context) => (place, data) => {
  const [mime, id] = Object.entries(renderers).find(([mime]) => mime in data) ?? [];
  if (!mime || !id || !context.workspace.isTrusted) return false; // in Restricted Mode, the plain text is shown
  context
    .getRenderer(id)
    .then((renderer) => {
      if (!renderer) throw new Error(`${id} is disabled`);
      return renderer.renderOutputItem(itemOf(mime, textOf(data[mime])), place, new AbortController().signal);
    })
    .catch(() => place.replaceChildren(textOf(data["text/plain"])));
  return true;
};
