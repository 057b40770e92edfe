// Opens and closes the fold that explains a bet. It begins the text below the bet's cell.

/** @import { NotebookPanel } from "@jupyterlab/notebook" */

/** @type {WeakMap<Element, MutationObserver>} */
const observers = new WeakMap();

/** @type {(panel: NotebookPanel, cellID: string, isOpen: boolean) => void} */
export const showExplanation = (panel, cellID, isOpen) => {
  if (panel.isDisposed) return;
  const text = panel.content.widgets.find((_, i, cells) => cells[i - 1]?.model.id === cellID);
  if (text?.model.type !== "markdown") return;
  /** @type {Element | null} */
  let known = null;
  const update = () => {
    const fold = text.node.querySelector(".jp-RenderedMarkdown > details:first-child");
    if (fold !== known) fold?.toggleAttribute("open", isOpen); // only once, so that the reader can close it
    known = fold;
  };
  update();
  // JupyterLab renders the text when it comes into view, and again after an edit.
  const observer = new MutationObserver(update);
  observer.observe(text.node, { childList: true, subtree: true });
  observers.get(text.node)?.disconnect();
  observers.set(text.node, observer);
};
