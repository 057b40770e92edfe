// Adapts JupyterLab's commands. Whole plugins are hidden by the settings instead
// (pkg/internal/setup/settings.go and pkg/site/jupyter-lite.json).

/** @import { NotebookPanel } from "@jupyterlab/notebook" */

const downloads = new Set(["docmanager:download", "filebrowser:download"]);

/** Commands whose plugins we need. JupyterLab's settings could take them out of the menus, but not out of the palette. */
const hidden = new Set([
  "docmanager:restore-checkpoint", // autosave makes no checkpoint, so this can blank an exercise, without a backup
  "filemenu:logout", // the login page asks for a token that the student has never typed
  "filebrowser:open-browser-tab", // it downloads a notebook
  "notebook:create-subshell-console", // our kernels have no subshells
  "jupyterlab-translation:install-languages",
  "@jupyter-widgets/jupyterlab-manager:saveWidgetState",
  ...["current", "subregions", "all"].flatMap((part) => [`codemirror:fold-${part}`, `codemirror:unfold-${part}`]),
]);

/**
 * @param {boolean} hides is false in the user's own JupyterLab, which keeps all its entries
 * @returns {import("@jupyterlab/application").JupyterFrontEndPlugin<void>}
 */
export const menusPlugin = (hides) => ({
  id: "faultline-charts:menus",
  description:
    "Hides commands that are useless here, saves before a download, and accepts our commands' earlier names.",
  autoStart: true,
  // The plugin requires nothing, so that it starts before the user's shortcuts have been read.
  activate: ({ commands, shell }) => {
    const isVisible = commands.isVisible.bind(commands);
    if (hides) commands.isVisible = (id, args) => !hidden.has(id) && isVisible(id, args);
    // A server's Download takes the saved file, so a student would hand in a notebook without the latest edits.
    const execute = commands.execute.bind(commands);
    const saveFirst = async () => {
      const context = /** @type {Partial<NotebookPanel> | null} */ (shell.currentWidget)?.context;
      if (context?.model.dirty && context.contentsModel?.writable) await context.save();
    };
    commands.execute = (id, args) =>
      downloads.has(id) ? saveFirst().then(() => execute(id, args)) : execute(id, args);
    // A user's shortcuts may have the earlier names. Show Keyboard Shortcuts fails on a name without a colon.
    const addKeyBinding = commands.addKeyBinding.bind(commands);
    commands.addKeyBinding = (binding) =>
      addKeyBinding({ ...binding, command: binding.command.replace(/^faultline-/, "faultline:") });
  },
});
