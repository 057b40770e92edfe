// Adapts JupyterLab's commands. Whole plugins are hidden by the settings instead
// (pkg/lab/setup/settings.go and pkg/internal/site/jupyter-lite.json).

import { Dialog, showDialog } from "@jupyterlab/apputils";
import { PageConfig } from "@jupyterlab/coreutils";
import { DocumentWidget } from "@jupyterlab/docregistry";
import { IFileBrowserFactory } from "@jupyterlab/filebrowser";
import { exportPDF } from "./pdf.js";
import { acceptTaps } from "./taps.js";

/** @import { JupyterFrontEnd } from "@jupyterlab/application" */

const downloads = new Set(["docmanager:download", "filebrowser:download", "notebook:export-to-format"]);

/** Commands whose plugins we need. JupyterLab's settings could take them out of the menus, but not out of the palette. */
const hidden = new Set([
  "apputils:licenses", // it opens on an empty list
  "docmanager:restore-checkpoint", // autosave makes no checkpoint, so this can blank an exercise, without a backup
  "filemenu:logout", // the login page asks for a token that the student has never typed
  "filebrowser:open-browser-tab", // it downloads a notebook
  "notebook:create-subshell-console", // our kernels have no subshells
  "jupyterlab-translation:install-languages",
  "@jupyter-widgets/jupyterlab-manager:saveWidgetState",
  ...["current", "subregions", "all"].flatMap((part) => [`codemirror:fold-${part}`, `codemirror:unfold-${part}`]),
]);

/** @param {JupyterFrontEnd} app */
const documentsOf = ({ shell }) => [...shell.widgets("main")].filter((widget) => widget instanceof DocumentWidget);

/**
 * Saves the open documents that a command will download, because a server sends the file and not the screen's text.
 * If something else has changed the file, JupyterLab asks which version to keep.
 * @type {(app: JupyterFrontEnd, command: string) => Promise<void>}
 */
const saveFirst = async (app, command) => {
  const browser = (await app.resolveOptionalService(IFileBrowserFactory))?.tracker.currentWidget;
  const selected = [...(browser?.selectedItems() ?? [])].map(({ path }) => path);
  const wanted = documentsOf(app).filter((tab) =>
    command === "filebrowser:download" ? selected.includes(tab.context.path) : tab === app.shell.currentWidget,
  );
  for (const { context } of wanted) {
    const file = await app.serviceManager.contents.get(context.path, { content: false }).catch(() => null);
    const differs = context.model.dirty || file?.last_modified !== context.contentsModel?.last_modified;
    if (differs && context.contentsModel?.writable) await context.save();
  }
};

/**
 * Replaces Delete in a tab's context menu where there is no trash. Unlike the file browser's, it does not say so.
 * @param {JupyterFrontEnd} app
 */
const deletePermanently = async (app) => {
  const id = app.contextMenuHitTest((node) => node.matches(".lm-TabBar-tab"))?.dataset.id;
  const path = documentsOf(app).find((tab) => tab.id === (id ?? app.shell.currentWidget?.id))?.context.path;
  if (!path) return;
  const { button } = await showDialog({
    title: "Delete",
    body: `Are you sure you want to permanently delete: ${path}?`,
    buttons: [Dialog.cancelButton(), Dialog.warnButton({ label: "Delete" })],
    defaultButton: 0,
  });
  if (button.accept) await app.commands.execute("docmanager:delete-file", { path });
};

/**
 * @param {boolean} hides is false in the user's own JupyterLab, which keeps all its entries
 * @returns {import("@jupyterlab/application").JupyterFrontEndPlugin<void>}
 */
export const menusPlugin = (hides) => ({
  id: "faultline-charts:menus",
  description: "Adapts JupyterLab's menus and commands to the course.",
  autoStart: true,
  // The plugin requires nothing, so that it starts before the user's shortcuts have been read.
  activate: (app) => {
    const { commands } = app;
    acceptTaps();
    const isVisible = commands.isVisible.bind(commands);
    if (hides) commands.isVisible = (id, args) => !hidden.has(id) && isVisible(id, args);
    const execute = commands.execute.bind(commands);
    commands.execute = (id, args) => {
      if (id === "docmanager:delete" && PageConfig.getOption("delete_to_trash") !== "true")
        return deletePermanently(app);
      if (!downloads.has(id)) return execute(id, args);
      const path = documentsOf(app).find((tab) => tab === app.shell.currentWidget)?.context.path;
      return saveFirst(app, id).then(() => (args?.format === "pdf" && path ? exportPDF(path) : execute(id, args)));
    };
    // A user's shortcuts may have the earlier names. Show Keyboard Shortcuts fails on a name without a colon.
    const addKeyBinding = commands.addKeyBinding.bind(commands);
    commands.addKeyBinding = (binding) =>
      addKeyBinding({ ...binding, command: binding.command.replace(/^faultline-/, "faultline:") });
  },
});
