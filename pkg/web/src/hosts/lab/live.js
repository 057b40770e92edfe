// Makes notebooks interactive: controls, clusters, guesses, and results that stay in view.

import { addGuesses } from "./guess.js";
import { LiveNotebook } from "./notebook.js";
import { keepResultsInView } from "./scroll.js";

/** @type {import("@jupyterlab/application").JupyterFrontEndPlugin<void>} */
export const livePlugin = {
  id: "faultline-charts:live",
  description: "Runs a cell again when its controls move, and keeps the reader's guesses.",
  autoStart: true,
  activate: (app) => {
    keepResultsInView(app);
    app.docRegistry.addWidgetExtension("Notebook", {
      createNew: (/** @type {import("@jupyterlab/notebook").NotebookPanel} */ panel) => {
        new LiveNotebook(panel);
        addGuesses(panel);
      },
    });
  },
};
