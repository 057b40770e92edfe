// Turns the answer cells of a quiz into forms (docs/teach/quiz.md). A quiz starts no kernel.

import { MarkdownCell } from "@jupyterlab/cells";
import { fieldKey } from "../../components/quiz/answer.js";
import { formOf } from "../../components/quiz/form.js";
import { exerciseOf } from "./cells.js";

/** @import { Cell } from "@jupyterlab/cells" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { TextCell } from "../../host.js" */

/** @type {(cell: Cell) => TextCell} */
const adapt = ({ model, node }) => ({
  get text() {
    return model.sharedModel.getSource();
  },
  set text(text) {
    model.sharedModel.setSource(text);
  },
  getMetadata: (key) => model.getMetadata(key),
  setMetadata: (key, value) => (value === undefined ? model.deleteMetadata(key) : model.setMetadata(key, value)),
  focus: () => node.focus(),
});

/** @param {NotebookPanel} panel */
const addForms = (panel) => {
  /** @type {WeakMap<object, () => void>} how to update the form of each cell */
  const forms = new WeakMap();
  const refresh = () => {
    for (const cell of panel.isDisposed ? [] : panel.content.widgets) {
      const field = /** @type {import("../../components/quiz/answer.js").Field | undefined} */ (
        cell.model.getMetadata(fieldKey)
      );
      if (!forms.has(cell) && Array.isArray(field?.options ?? field?.units) && field) {
        const { form, refresh } = formOf(adapt(cell), field);
        forms.set(cell, refresh);
        cell.ready.then(() => cell.node.append(form));
      }
      forms.get(cell)?.();
    }
  };
  refresh();
  panel.content.modelContentChanged.connect(() => queueMicrotask(refresh)); // after the cells' widgets have been made
};

/**
 * Keeps a double-click or Enter from replacing a question with its source. Questions are read-only cells.
 * @param {NotebookPanel} panel
 */
const keepRendered = (panel) => {
  const hideEditors = () => {
    for (const cell of panel.content.widgets) if (cell instanceof MarkdownCell) cell.showEditorForReadOnly = false;
  };
  hideEditors();
  // JupyterLab resets the property whenever it applies its settings, which may be after the quiz has opened.
  for (const type of ["focusin", "dblclick", "keydown"])
    panel.node.addEventListener(type, hideEditors, { capture: true });
};

/** @type {import("@jupyterlab/application").JupyterFrontEndPlugin<void>} */
export const quizPlugin = {
  id: "faultline-charts:quiz",
  description: "Lets students answer a quiz by clicking or typing.",
  autoStart: true,
  activate: (app) => {
    app.docRegistry.addWidgetExtension("Notebook", {
      createNew: (/** @type {NotebookPanel} */ panel) => {
        const { context, sessionContext } = panel;
        const isQuiz = () => Boolean(context.model.getMetadata("faultline")?.quiz);
        // The metadata is read before JupyterLab decides whether to start a kernel.
        context.model.metadataChanged.connect(() => {
          if (isQuiz())
            sessionContext.kernelPreference = {
              ...sessionContext.kernelPreference,
              shouldStart: false,
              canStart: false,
            };
        });
        context.ready.then(() => {
          if (panel.isDisposed) return;
          // If a tool has removed the cells' metadata, the student reads the options and types the answers.
          const hasForms = () => [...context.model.cells].some((cell) => cell.getMetadata(fieldKey));
          const showOptions = () => panel.content.toggleClass("faultline-without-forms", !hasForms());
          if (!isQuiz() && !["00a", "00b"].includes(exerciseOf(panel))) return;
          showOptions();
          context.model.cells.changed.connect(showOptions, panel);
          addForms(panel);
          keepRendered(panel);
        });
      },
    });
  },
};
