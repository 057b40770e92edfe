// The buttons of an exercise in the notebook's toolbar and the command palette: Verdict,
// Hint, Start over, Exercises, Home. Lessons have the last three, and other notebooks the last two.

import { Dialog, ICommandPalette, showDialog } from "@jupyterlab/apputils";
import { ServerConnection } from "@jupyterlab/services";
import { Widget } from "@lumino/widgets";
import {
  gradeAsShown,
  isStoredAsShown,
  judgedText,
  outdatedNote,
  stillJudging,
} from "../../components/exercise/judged.js";
import { Panel } from "../../components/exercise/panel.js";
import { findExercise } from "../../components/exercise/recognise.js";
import { allPassed, noteIn } from "../../components/exercise/verdict.js";
import * as views from "../../components/exercise/views.js";
import { achievement } from "../../components/home/view.js";
import { button, html } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { solutionType, textOf } from "../../outputs.js";
import { announceProgress } from "../changes.js";
import { Attention } from "./attention.js";
import { guessKey, takeBets, withGuesses } from "./bets.js";
import { carryParts, openParts, readParts } from "./carry.js";
import { exerciseOf, sendCells } from "./cells.js";
import { openContexts } from "./conflicts.js";
import { homeCommand } from "./home.js";
import { openAt } from "./scroll.js";
import { ended, isPending } from "./setup.js";

/** @import { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application" */
/** @import { NotebookPanel } from "@jupyterlab/notebook" */
/** @import { IRenderMimeRegistry } from "@jupyterlab/rendermime" */
/** @import { IRenderMime } from "@jupyterlab/rendermime-interfaces" */
/** @import { Bundle, Course } from "../../host.js" */

/** @param {unknown} error */
const explain = (error) =>
  error instanceof ServerConnection.NetworkError
    ? "The lab does not answer. Keep this page open, start the lab again if it has stopped, and try once more."
    : messageOf(error);

/** @type {(rendermime: IRenderMimeRegistry, data: Bundle) => Promise<Widget | HTMLElement>} */
const render = async (rendermime, data) => {
  if (noteIn(data)) return views.warning(noteIn(data));
  const model = rendermime.createModel({ data: /** @type {IRenderMime.IMimeModel["data"]} */ (data), trusted: true });
  const type = rendermime.preferredMimeType(model.data, "any");
  if (!type) throw new Error("JupyterLab cannot show this verdict");
  const renderer = rendermime.createRenderer(type);
  await renderer.renderModel(model);
  return renderer;
};

/**
 * Returns a warning for the panel that is visible whenever a verdict is out of date.
 * @param {NotebookPanel} notebook
 * @param {() => boolean} hasChanged is asked again after each change of the notebook
 */
const outdatedMark = ({ context: { model } }, hasChanged) => {
  const node = views.warning(outdatedNote);
  node.classList.add("faultline-old-verdict");
  node.hidden = !hasChanged();
  let timer = 0;
  const refreshSoon = () => {
    clearTimeout(timer);
    timer = window.setTimeout(() => model.isDisposed || (node.hidden = !hasChanged()), 250);
  };
  model.contentChanged.connect(refreshSoon);
  return { node, dispose: () => void model.contentChanged.disconnect(refreshSoon) };
};

/**
 * Waits until the toolbar has its standard items, which arrive with the user's settings.
 * Buttons that are added earlier jump to the far end, in reverse order.
 * @param {NotebookPanel} notebook
 */
const toolbarFilled = async (notebook) => {
  const isFilled = () =>
    notebook.isDisposed || [...notebook.toolbar.names()].some((name) => name !== "toolbar-popup-opener");
  for (let tries = 0; tries < 400 && !isFilled(); tries++) await new Promise((resolve) => setTimeout(resolve, 50));
};

/**
 * Reports whether a notebook lies among the lessons. Only the Course knows whether it has an original.
 * @param {NotebookPanel} notebook
 */
const isLesson = (notebook) => /(^|\/)notebooks\//.test(notebook.context.localPath) && !exerciseOf(notebook);

/**
 * Reports whether a notebook is our solution, which looks like the student's own and has the same name.
 * @param {NotebookPanel} notebook
 */
const isSolution = ({ context }) =>
  /(^|\/)solutions\/[^/]*$/.test(context.localPath) &&
  context.model.sharedModel.cells.some((cell) => cell.getSource().includes("BEGIN SOLUTION"));

/** @param {NotebookPanel} notebook */
const labelSolution = (notebook) => {
  const text = "This is our solution, not your notebook.";
  notebook.contentHeader.addWidget(new Widget({ node: html("div", { class: "faultline-solution" }, text) }));
};

/**
 * Puts the bets and guesses of the reader's cells into a lesson that has just been reset.
 * @type {(notebook: NotebookPanel, mine: Content[]) => Promise<void>}
 */
const keepBets = async ({ context }, mine) => {
  const original = /** @type {Content} */ (context.model.toJSON());
  withGuesses(mine, original.cells).forEach((cell, i) => {
    if (cell !== original.cells[i]) context.model.cells.get(i).setMetadata(guessKey, cell.metadata[guessKey]);
  });
  takeBets(context.model, mine);
  if (context.model.dirty) await context.save();
};

/**
 * @param {(app: JupyterFrontEnd) => Course} courseOf
 * @param {boolean} counts says that a verdict comes from the grader itself
 * @returns {JupyterFrontEndPlugin<void>}
 */
export const exercisesPlugin = (courseOf, counts) => {
  /** @type {(app: JupyterFrontEnd, palette: ICommandPalette | null) => void} */
  const activate = (app, palette) => {
    const course = courseOf(app);
    const panel = new Panel(explain);

    /** @param {NotebookPanel} notebook */
    const pathOf = (notebook) => app.serviceManager.contents.localPath(notebook.context.path);

    /** @type {(notebook: NotebookPanel) => import("../../components/exercise/judged.js").Copies} */
    const copiesOf = ({ context }) => ({
      shown: () => context.model.sharedModel.cells.map((cell) => cell.toJSON()),
      stored: async () =>
        (await app.serviceManager.contents.get(context.path, { content: true, type: "notebook", format: "json" }))
          .content.cells,
    });

    /**
     * Saves the page unless the file has it already. If something else has changed
     * the file, JupyterLab then asks the student which version to keep.
     * @param {NotebookPanel} notebook
     */
    const save = async (notebook) => {
      if (!notebook.context.model.dirty && (await isStoredAsShown(copiesOf(notebook)))) return;
      await notebook.context.save().catch((error) => {
        if (error?.name !== "ModalCancelError") throw error;
        throw new Error(
          "Nothing was done, because the saved file differs from this page. Try again, and choose which version to keep.",
        );
      });
    };

    /** @type {(notebook: NotebookPanel) => import("../../components/home/view.js").Open} */
    const openBeside = (notebook) => (path, cell) => openAt(app, path, cell, { ref: notebook.id, mode: "tab-after" });

    /** @type {typeof openBeside} Opens a lesson as a plain page if it has one. */
    const goOnFrom = (notebook) => async (path, cell) => {
      const page = course.pageOf?.(path);
      if (!page) return openBeside(notebook)(path, cell);
      for (const context of openContexts(app)) if (context.model.dirty) await context.save();
      location.assign(cell ? `${page}#cell-${cell}` : page);
    };

    /** @type {WeakMap<NotebookPanel, Attention>} */
    const notebooks = new WeakMap();

    /** @param {NotebookPanel} notebook */
    const stuckAt = (notebook) => notebooks.get(notebook)?.failedCheck() ?? { check: "", pointer: "", passed: [] };

    /** @param {NotebookPanel} notebook */
    const verdict = async (notebook) => {
      const meanwhile = (await isPending("sandbox"))
        ? "Your work will be checked as soon as set-up has compiled the packages for grading."
        : "Your work is being checked. This usually takes a few seconds.";
      /** @type {Parameters<Panel["fill"]>[1]} */
      const judge = async (signal) => {
        if (await isPending("sandbox")) await save(notebook); // the student may leave during the wait
        await ended("sandbox");
        for (const part of openParts(notebook)) await save(part); // the command reads their files
        await readParts(app, notebook);
        await save(notebook);
        const copies = copiesOf(notebook),
          judged = judgedText(copies.shown());
        const { outputs, isOutdated } = await gradeAsShown(copies, () => course.grade(pathOf(notebook), signal));
        announceProgress();
        const offer = outputs.find((data) => solutionType in data); // it becomes a link
        const cards = outputs.filter((data) => data !== offer);
        const shown = await Promise.all(cards.map((data) => render(notebook.content.rendermime, data)));
        notebooks.get(notebook)?.noteVerdict(outputs);
        const mark = outdatedMark(notebook, () => judged !== judgedText(copies.shown()));
        if (isOutdated || !allPassed(outputs) || isSolution(notebook)) return [mark, ...shown];
        const exercise = exerciseOf(notebook);
        return course.list(signal).then(
          (inventory) => {
            const name = findExercise(inventory.exercises, exercise)?.name ?? exercise;
            const solution = textOf(offer?.[solutionType]);
            return [mark, ...achievement(inventory, name, solution, goOnFrom(notebook)), ...shown];
          },
          (error) => [mark, ...shown, html("p", {}, `The course cannot be listed: ${messageOf(error)}`)],
        );
      };
      await panel.fill(meanwhile, judge, notebook);
    };

    const waitingText = async () =>
      (await isPending("faultline")) ? "This will follow as soon as set-up has built faultline." : "One moment.";

    /**
     * Fills the panel for the button with this label, unless that would end the notebook's verdict.
     * @type {(notebook: NotebookPanel, label: string, make: Parameters<Panel["fill"]>[1]) => Promise<void>}
     */
    const lookUp = async (notebook, label, make) => {
      const meanwhile = await waitingText();
      if (panel.judged === notebook) panel.say(stillJudging(label));
      else await panel.fill(meanwhile, make);
    };

    /** @param {NotebookPanel} notebook */
    const hint = (notebook) =>
      lookUp(notebook, "Hint", async (signal) => {
        if (notebook.context.model.dirty) await save(notebook); // the file is compared with what was graded
        return views.hints(await course.hint(pathOf(notebook), stuckAt(notebook), signal));
      });

    /** @param {NotebookPanel} notebook */
    const openPanel = (notebook) => panel.open(notebook.node, () => notebook.activate());

    /** @param {NotebookPanel} notebook beside which another one opens */
    const exercises = (notebook) =>
      lookUp(notebook, "Exercises", async (signal) =>
        views.exercises(await course.list(signal), openBeside(notebook), (name) =>
          panel.fill("One moment.", async (signal) => views.hints(await course.hintsGiven(name, signal))),
        ),
      );

    /**
     * Shows the original notebook, and returns the path of the backup of what the page showed, or "".
     * @param {NotebookPanel} notebook
     */
    const reset = async (notebook) => {
      await save(notebook);
      const mine = copiesOf(notebook).shown();
      const backup = await course.reset(pathOf(notebook));
      notebooks.get(notebook)?.noteVerdict([]);
      await notebook.context.revert(); // reads the file again, without a question
      if (isLesson(notebook)) await keepBets(notebook, mine);
      return backup;
    };

    /** @type {(notebook: NotebookPanel, subject: string, backup: string) => HTMLElement} */
    const tellOfBackup = (notebook, subject, backup) =>
      html(
        "p",
        {},
        `${subject} is kept as ${backup}. `,
        views.link("Open the backup", () => openBeside(notebook)(backup)),
      );

    /** @param {NotebookPanel} notebook */
    const startOver = async (notebook) => {
      const [kind, staying] = isLesson(notebook) ? ["lesson", "bets"] : ["exercise", "best points"];
      const answer = await showDialog({
        title: `Start this ${kind} over?`,
        body: `The notebook goes back to its original state, and its kernel restarts. What you have written is kept as a backup, and your ${staying} stay.`,
        buttons: [Dialog.cancelButton(), Dialog.warnButton({ label: "Start over" })],
      });
      if (!answer.button.accept) return;
      openPanel(notebook);
      await panel.fill(await waitingText(), async () => {
        const before = notebook.context.model.toJSON();
        const backup = await reset(notebook);
        const blank = judgedText(copiesOf(notebook).shown());
        await notebook.sessionContext.session?.kernel?.restart();
        if (!backup) return [html("p", {}, `The ${kind} was reset. You had written nothing, so there is no backup.`)];
        const undo = views.link("Restore my work", () =>
          panel.fill("One moment.", async () => {
            if (notebook.isDisposed) throw new Error(`The notebook is closed, so copy your work from ${backup}.`);
            const since = blank === judgedText(copiesOf(notebook).shown()) ? "" : await reset(notebook),
              kept = since ? [tellOfBackup(notebook, "What you have written since", since)] : [],
              withLaterBets = copiesOf(notebook).shown();
            notebook.context.model.fromJSON(before);
            takeBets(notebook.context.model, withLaterBets);
            await notebook.context.save();
            return [...kept, html("p", {}, "Your work has been restored.")];
          }),
        );
        return [tellOfBackup(notebook, `The ${kind} was reset. Your previous version`, backup), html("p", {}, undo)];
      });
    };

    /** @param {(notebook: NotebookPanel) => void} act */
    const inPanel = (act) => (/** @type {NotebookPanel} */ notebook) => {
      openPanel(notebook);
      act(notebook);
    };

    /** @type {{label: string, tooltip: string, keys?: string, ownOnly?: boolean, alsoIn?: (notebook: NotebookPanel) => boolean, act: (notebook: NotebookPanel) => void}[]} */
    const actions = [
      {
        label: "Verdict",
        tooltip: `Save the notebook and ${counts ? "get the verdict that counts" : "run all checks"}`,
        keys: "Alt Shift V",
        act: inPanel(verdict),
      },
      {
        label: "Hint",
        tooltip: "Get one more hint",
        keys: "Alt Shift H",
        ownOnly: true,
        act: inPanel(hint),
      },
      {
        label: "Start over",
        tooltip: "Reset the notebook to its original state",
        ownOnly: true,
        alsoIn: isLesson,
        act: startOver,
      },
      {
        label: "Exercises",
        tooltip: "List all exercises with your points",
        alsoIn: () => true,
        act: inPanel(exercises),
      },
    ];

    /** @param {NotebookPanel} notebook */
    const actionsOf = (notebook) =>
      actions
        .filter(({ alsoIn }) => alsoIn?.(notebook) || exerciseOf(notebook))
        .filter(({ ownOnly }) => !ownOnly || !isSolution(notebook));

    /** The home page has its own command, except in Notebook 7. */
    const home = {
      label: "Home",
      tooltip: "Show the course and your progress",
      act: () => app.commands.execute(homeCommand, {}),
    };

    /** @param {{label: string}} action */
    const nameOf = ({ label }) => label.toLowerCase().replace(" ", "-");

    /** @param {NotebookPanel} notebook */
    const addButtons = (notebook) => {
      if (isSolution(notebook)) labelSolution(notebook);
      for (const action of [...actionsOf(notebook), ...(app.commands.hasCommand(homeCommand) ? [home] : [])]) {
        // JupyterLab's own ToolbarButton presents itself as a toggle, and stays pressed.
        const name = `faultline-${nameOf(action)}`;
        const item = new Widget({
          node: button(action.label, () => action.act(notebook), {
            title: action.tooltip,
            class: `jp-ToolbarButtonComponent faultline-action ${name}`,
          }),
        });
        if (!notebook.toolbar.insertBefore("cellType", name, item)) notebook.toolbar.addItem(name, item);
      }
    };

    for (const action of actions) {
      const command = `faultline:${nameOf(action)}`,
        current = () => /** @type {NotebookPanel} */ (app.shell.currentWidget);
      const isEnabled = () => notebooks.has(current()) && actionsOf(current()).includes(action);
      app.commands.addCommand(command, {
        label: action.label,
        caption: action.tooltip,
        isEnabled,
        execute: () => isEnabled() && action.act(current()),
      });
      palette?.addItem({ command, category: "Exercise" });
      if (action.keys) app.commands.addKeyBinding({ command, keys: [action.keys], selector: ".jp-NotebookPanel" });
    }

    app.docRegistry.addWidgetExtension("Notebook", {
      createNew: (/** @type {NotebookPanel} */ notebook) => {
        notebooks.set(notebook, new Attention(notebook));
        carryParts(app, notebook);
        sendCells(notebook);
        notebook.context.ready
          .then(() => toolbarFilled(notebook))
          .then(() => notebook.isDisposed || addButtons(notebook));
      },
    });
  };

  return {
    id: "faultline-charts:exercises",
    description: "Gives exercises their buttons: Verdict, Hint, Start over, Exercises.",
    autoStart: true,
    optional: [ICommandPalette],
    activate,
  };
};
