// Makes notebooks interactive: controls, clusters, guesses, and results that stay in view.

import { leadToCulprits } from "./culprit.js";
import { showEarlierBets } from "./earlier.js";
import { addGuesses } from "./guess.js";
import { watchNotebook } from "./notebook.js";
import { markOutdated } from "./outdated.js";
import { keepLinkTargetsInView, keepResultsInView } from "./scroll.js";
import { startSession } from "./session.js";

/**
 * Notebook 7 looks for its shortcuts before an output sees a key, unless the element has this attribute.
 * @param {KeyboardEvent} event
 */
const leaveArrowsToOutputs = ({ target, key, ctrlKey, metaKey, altKey, shiftKey }) => {
  if (
    target instanceof Element &&
    target.closest(".faultline-scene, .faultline-cluster")?.matches(".faultline-scene, .fc-still")
  ) {
    // Enter and Space press the buttons of a scene or a still picture, and arrows move a scene's sliders.
    target.toggleAttribute(
      "data-lm-suppress-shortcuts",
      !ctrlKey && !metaKey && !altKey && !shiftKey && key !== "Escape",
    );
    return;
  }
  if (!(target instanceof Element) || !target.closest(".faultline-control, .faultline-picture, .faultline-cluster"))
    return;
  const keys = target.closest(".faultline-control") ? /^(Arrow|Home|End|Page| )/ : /^Arrow(Left|Right)/;
  target.toggleAttribute("data-lm-suppress-shortcuts", keys.test(key) && !ctrlKey && !metaKey && !altKey);
};

/** @type {import("@jupyterlab/application").JupyterFrontEndPlugin<void>} */
export const livePlugin = {
  id: "faultline-charts:live",
  description: "Runs a cell again when its controls move, and keeps the reader's guesses.",
  autoStart: true,
  activate: (app) => {
    keepResultsInView(app);
    keepLinkTargetsInView(app);
    window.addEventListener("keydown", leaveArrowsToOutputs, true);
    app.docRegistry.addWidgetExtension("Notebook", {
      createNew: (/** @type {import("@jupyterlab/notebook").NotebookPanel} */ panel) => {
        startSession(panel);
        watchNotebook(panel);
        addGuesses(panel);
        showEarlierBets(panel);
        markOutdated(panel);
        leadToCulprits(panel);
      },
    });
  },
};
