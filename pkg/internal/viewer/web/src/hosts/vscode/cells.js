// Reads VS Code's cells in the terms of a notebook file.

import { recognise } from "../../components/exercise/recognise.js";

/** @import { NotebookCell, NotebookCellOutput, NotebookDocument } from "vscode" */
/** @import { Bundle, Output } from "../../host.js" */

/** @type {(item: {data: Uint8Array}) => string} */
export const decode = ({ data }) => new TextDecoder().decode(data);

/** @type {(owner: NotebookCell | NotebookDocument) => Content} Returns the metadata that the file has. */
export const metadataOf = (owner) => owner.metadata.metadata ?? {};

/** @param {NotebookDocument} notebook */
export const isGo = (notebook) => notebook.getCells().some(({ document }) => document.languageId === "go");

/**
 * Returns the name or the number of the exercise that a notebook is, or "".
 * @type {(notebook: NotebookDocument) => string}
 */
export const exerciseOf = (notebook) =>
  metadataOf(notebook).faultline?.exercise ??
  recognise(
    notebook.getCells().map(({ document }) => document.getText()),
    notebook.uri.path,
  );

/** @param {Uint8Array} bytes */
const base64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/** @type {(output: NotebookCellOutput) => Output} */
const convert = ({ items }) => {
  const type = items[0]?.mime ?? "";
  if (/^application\/vnd\.code\.notebook\.std(out|err)$/.test(type)) return { text: items.map(decode).join("") };
  if (type === "application/vnd.code.notebook.error") {
    const { stack, message } = JSON.parse(decode(items[0]));
    return { text: String(stack || message) };
  }
  const isBinary = (/** @type {string} */ mime) => mime.startsWith("image/") && mime !== "image/svg+xml";
  return {
    data: Object.fromEntries(items.map((item) => [item.mime, isBinary(item.mime) ? base64(item.data) : decode(item)])),
  };
};

/**
 * Returns the id by which a renderer knows an output. VS Code's types leave it out, but nothing
 * else tells a renderer which cell it is in. Without it, outputs appear in their static forms.
 * @type {(output: NotebookCellOutput) => string}
 */
export const idOf = (output) => Object(output).id;

/** @param {NotebookCell} cell */
export const outputsOf = (cell) => cell.outputs.map((output) => ({ ...convert(output), id: idOf(output) }));

/** @type {(cell: NotebookCell) => Bundle[]} */
export const bundlesOf = (cell) => outputsOf(cell).map(({ data = {} }) => data);
