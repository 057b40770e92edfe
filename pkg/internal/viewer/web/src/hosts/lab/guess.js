// A place for the reader's guess under each prediction. The guess is kept in the
// metadata of the text cell, and repeated above the result that it is about.

import { CodeCell } from "@jupyterlab/cells";
import { html } from "../../dom.js";

/** @import { Cell } from "@jupyterlab/cells" */

const key = "faultline_guess";
const longest = 500;

/** @param {Cell} cell */
const isPrediction = ({ model }) =>
  model.type === "markdown" &&
  (model.sharedModel.getSource().includes("**Predict:**") || Boolean(model.getMetadata(key))); // a bet may have replaced the prediction

/** @param {Cell} cell */
const guessOf = ({ model }) => String(model.getMetadata(key) ?? "");

/**
 * Puts the field below the prediction, and below a list or a table that belongs to it.
 * @type {(cell: Cell, label: HTMLElement) => void}
 */
const place = (cell, label) => {
  if (cell.node.contains(label)) return;
  const keyword = [...cell.node.querySelectorAll(".jp-RenderedMarkdown strong")].findLast(
    ({ textContent }) => textContent === "Predict:",
  );
  let last = keyword?.parentElement ?? cell.node.querySelector(".jp-RenderedMarkdown > :last-child");
  while (last?.nextElementSibling?.matches("ul, ol, table, pre"))
    last = /** @type {HTMLElement} */ (last.nextElementSibling);
  last?.after(label);
};

/** @param {import("@jupyterlab/notebook").NotebookPanel} panel */
export const addGuesses = ({ content: notebook, context }) => {
  /** @type {WeakMap<Cell, HTMLInputElement>} */
  const fields = new WeakMap();

  /** @param {Cell} cell */
  const fieldOf = (cell) => {
    let field = fields.get(cell);
    if (field) return field;
    const input = (field = html("input", {
      type: "text",
      maxlength: longest,
      placeholder: "Type it here and press Enter",
      autocomplete: "off",
    }));
    input.addEventListener("input", () =>
      input.value ? cell.model.setMetadata(key, input.value) : cell.model.deleteMetadata(key),
    );
    input.addEventListener("keydown", (event) => {
      if (event.ctrlKey || event.metaKey) return; // such as saving
      event.stopPropagation(); // JupyterLab would read letters as commands
      if (event.isComposing || (event.key !== "Enter" && event.key !== "Escape")) return;
      event.preventDefault();
      cell.node.focus();
      if (event.key === "Enter") notebook.activeCellIndex = notebook.widgets.indexOf(cell) + 1; // the next Shift+Enter runs it
    });
    input.addEventListener("dblclick", (event) => event.stopPropagation()); // would open the text for editing
    const label = html("label", { class: "faultline-guess" }, "Your guess", input);
    // JupyterLab renders the text when it comes into view, and again after an edit.
    new MutationObserver(() => place(cell, label)).observe(cell.node, { childList: true, subtree: true });
    cell.model.metadataChanged.connect(refresh);
    fields.set(cell, field);
    return field;
  };

  const refresh = () => {
    let guess = "";
    for (const cell of notebook.widgets) {
      if (isPrediction(cell)) {
        const field = fieldOf(cell),
          label = /** @type {HTMLElement} */ (field.parentElement);
        guess = guessOf(cell);
        if (field.value !== guess) field.value = guess;
        place(cell, label);
        continue;
      }
      fields.get(cell)?.parentElement?.remove();
      if (!(cell instanceof CodeCell)) continue;
      // The style sheet shows this attribute as text.
      const { dataset } = cell.outputArea.node;
      if (guess && /^%%|\bnb\.|^func main\b/m.test(cell.model.sharedModel.getSource()))
        [dataset.faultlineGuess, guess] = [guess, ""];
      else delete dataset.faultlineGuess;
    }
  };

  let pending = 0;
  const soon = () => {
    clearTimeout(pending);
    pending = setTimeout(() => notebook.isDisposed || refresh(), 200);
  };
  context.ready.then(() => {
    if (notebook.isDisposed) return;
    refresh();
    notebook.modelContentChanged.connect(soon);
  });
};
