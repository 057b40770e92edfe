// Lists the bets on questions that a lesson no longer asks. An update has moved them into the
// metadata of its last text (see pkg/internal/course/update/bets.go).

import { listEarlierBets } from "../../components/scene/earlier.js";

/** @param {import("@jupyterlab/notebook").NotebookPanel} panel */
export const showEarlierBets = ({ content: notebook, context }) => {
  /** @type {WeakSet<object>} */
  const seen = new WeakSet();
  const refresh = () => {
    for (const cell of notebook.isDisposed ? [] : notebook.widgets) {
      if (cell.model.type !== "markdown" || seen.has(cell)) continue;
      const list = listEarlierBets(Object.entries(cell.model.getMetadata("faultline_scenes") ?? {}));
      if (!list) continue;
      seen.add(cell);
      const place = () => cell.node.contains(list) || cell.node.querySelector(".jp-RenderedMarkdown")?.append(list);
      // JupyterLab renders the text when it comes into view, and again after an edit.
      new MutationObserver(place).observe(cell.node, { childList: true, subtree: true });
      place();
    }
  };
  context.ready.then(() => {
    refresh();
    context.fileChanged.connect(() => setTimeout(refresh)); // the web version has fetched the latest notebook
  });
};
