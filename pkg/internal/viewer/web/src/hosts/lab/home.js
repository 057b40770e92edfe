// The home page: a tab with a running cluster, the paths through the course, and the student's progress.

import { ILabShell } from "@jupyterlab/application";
import { ICommandPalette } from "@jupyterlab/apputils";
import { PageConfig } from "@jupyterlab/coreutils";
import { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { Visits } from "../../components/home/progress.js";
import { Home } from "../../components/home/view.js";
import { announceProgress, onProgress } from "../changes.js";
import { openAt } from "./scroll.js";
import { earlyCourse } from "./setup.js";

/** @import { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application" */
/** @import { Course } from "../../host.js" */

export const homeCommand = "faultline:home";
const tabId = "faultline-home";

/** @type {(tab: Widget) => boolean} JupyterLab opens a Launcher in an empty window. */
const isLauncher = ({ id }) => id.startsWith("launcher");

/** @type {(place: HTMLElement) => Promise<{dispose(): void}>} */
const playRecording = async (place) => {
  const [{ showCluster }, { default: recording }] = await Promise.all([
    import("../../components/cluster/viewer.js"),
    import("../../components/home/recording.json"),
  ]);
  return showCluster(place, { data: { recording: /** @type {any} */ (recording) } });
};

/**
 * @param {(app: JupyterFrontEnd) => Course} courseOf
 * @param {boolean} opensAtStart is false in the web version, which decides that from its links, and in the user's own JupyterLab
 * @param {boolean} followsLastTab is false in the user's own JupyterLab, which keeps its Launcher
 * @returns {JupyterFrontEndPlugin<void>}
 */
export const homePlugin = (courseOf, opensAtStart, followsLastTab) => {
  const linked = PageConfig.getOption("treePath"); // JupyterLab changes this option as soon as it shows a document

  /**
   * @param {JupyterFrontEnd} app
   * @param {ILabShell | null} shell null in Notebook 7, which has no tabs
   * @param {ICommandPalette | null} palette
   */
  const activate = (app, shell, palette) => {
    if (!shell) return;
    const course = courseOf(app);
    const visits = new Visits(PageConfig.getOption("serverRoot") || PageConfig.getBaseUrl());
    /** @type {import("../../components/home/view.js").Open} */
    const open = (path, cell) => openAt(app, path, cell);

    class Tab extends Widget {
      home = new Home();
      playing = playRecording(this.home.cluster);
      #requests = 0;

      constructor() {
        super();
        this.id = tabId;
        this.addClass("faultline-home-page");
        Object.assign(this.title, { label: "Home", caption: "The course and your progress", closable: true });
        this.node.tabIndex = 0;
        this.node.append(this.home.node);
      }

      /** @override */
      onAfterShow() {
        this.#list().catch((error) => this.home.fail(error));
      }

      async #list() {
        const request = ++this.#requests,
          { lessons: notebooks, warmUp } = await earlyCourse();
        if (notebooks) this.home.show({ notebooks, exercises: [], next: "" }, visits.paths, open, { warmUp });
        const inventory = await course.list();
        if (request === this.#requests) this.home.show(inventory, visits.paths, open);
      }

      /** @override */
      onAfterAttach() {
        if (this.isVisible) this.onAfterShow();
      }

      /** @override */
      onActivateRequest() {
        this.node.focus({ preventScroll: true });
      }

      /** @override */
      onCloseRequest() {
        this.playing.then((cluster) => cluster.dispose());
        this.dispose();
      }
    }

    app.serviceManager.contents.fileChanged.connect(announceProgress);
    onProgress(() => {
      for (const tab of shell.widgets("main")) if (tab instanceof Tab && tab.isVisible) tab.onAfterShow();
    });

    const execute = () => {
      const tabs = [...shell.widgets("main")];
      if (!tabs.some(({ id }) => id === tabId)) shell.add(new Tab(), "main");
      if (tabs.length === 1 && isLauncher(tabs[0])) tabs[0].dispose();
      shell.activateById(tabId);
    };
    app.commands.addCommand(homeCommand, { label: "Home", caption: "Show the course and your progress", execute });
    palette?.addItem({ command: homeCommand, category: "Faultline" });

    // On a phone, the file browser would leave a notebook a few letters per line.
    const narrow = matchMedia("(width < 700px)"),
      makeRoom = () => narrow.matches && shell.collapseLeft();
    app.restored.then(makeRoom);
    narrow.addEventListener("change", makeRoom);
    // If files are first listed in a closed panel, their names get no width until JupyterLab measures the panel again.
    shell.layoutModified.connect(() => {
      const open = [...shell.widgets("left")].find(({ isVisible }) => isVisible);
      open?.processMessage(Widget.ResizeMessage.UnknownSize);
    });

    shell.currentChanged.connect(() => {
      const { currentWidget } = shell;
      if (currentWidget instanceof NotebookPanel)
        visits.add(app.serviceManager.contents.localPath(currentWidget.context.path));
    });

    let wasEmpty = true; // at the start, a link may still open a document
    shell.layoutModified.connect(() => {
      const isEmpty = [...shell.widgets("main")].every(isLauncher);
      if (followsLastTab && isEmpty && !wasEmpty) execute();
      else wasEmpty = isEmpty;
    });
    // While no document is in front, the address names the file browser's folder.
    const openUnlessLinked = async () => {
      const file = linked ? await app.serviceManager.contents.get(linked, { content: false }).catch(() => null) : null;
      if (!file || file.type === "directory") execute();
    };
    if (opensAtStart) app.restored.then(openUnlessLinked);
  };

  return {
    id: "faultline-charts:home",
    description: "Shows the home page.",
    autoStart: true,
    optional: [ILabShell, ICommandPalette],
    activate,
  };
};
