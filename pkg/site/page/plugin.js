// The way into the page's programs: our extension of JupyterLab loads this module
// where jupyter-lite.json names it.

import { buildAhead } from "./ahead.js";
import { bar, prepare } from "./bar.js";
import { course } from "./buttons.js";
import { kernelClass } from "./kernel.js";

export { commandOf } from "./buttons.js";

// The lab's name for it, so that a notebook opens in both without a question.
const spec = { name: "gonb", display_name: "Go (gonb)", language: "go", argv: [], resources: {} };

/**
 * JupyterLite replaces a file that has the new name, without a question or a backup.
 * @param {import("@jupyterlab/services").Contents} contents
 */
const refuseOverwriting = (contents) => {
  const rename = contents.rename.bind(contents);
  contents.rename = async (from, to) => {
    if (from !== to && await contents.get(to, { content: false }).catch(() => null)) {
      // JupyterLab's dialogs read the status of a response.
      throw Object.assign(new Error(`${to} exists already: choose another name.`), { response: { status: 400 } });
    }
    return rename(from, to);
  };
};

/**
 * @param {(name: string) => Promise<any>} shared gives JupyterLab's own modules
 * @returns {Promise<import("@jupyterlab/application").JupyterFrontEndPlugin<void>>}
 */
export const pluginOf = async (shared) => {
  const [{ BaseKernel, IKernelClient, IKernelSpecs }, { KernelMessage }, { IStatusBar }, { Widget }] = await Promise.all(
    ["@jupyterlite/services", "@jupyterlab/services", "@jupyterlab/statusbar", "@lumino/widgets"].map(shared));
  const Kernel = kernelClass(BaseKernel, KernelMessage.createMessage, course.language);
  const linked = new URLSearchParams(location.search).has("path");
  return {
    id: "faultline-charts:site",
    description: "Runs Go in the page.",
    autoStart: true,
    requires: [IKernelSpecs, IKernelClient, IStatusBar],
    activate: (app, specs, client, statusBar) => {
      refuseOverwriting(app.serviceManager.contents);
      prepare(app.restored, () => buildAhead(app.shell, (id) => client.getModel(id)));
      specs.register({ spec, create: async (/** @type {any} */ options) => new Kernel(options) });
      // JupyterLite drops the cells that wait, but tells no kernel of an interrupt.
      client.interrupt = async (/** @type {string} */ id) => (await client.getModel(id))?.session.interrupt();

      const open = (/** @type {string} */ path) => app.commands.execute("docmanager:open", { path });
      statusBar.registerStatusItem("faultline-bar", { item: new Widget({ node: bar }), align: "left", rank: 100, priority: 100 });
      bar.addEventListener("click", () => open("about-this-page.md"));
      app.restored.then(() => {
        if (!linked && ![...app.shell.widgets("main")].some((widget) => "context" in widget)) open("notebooks/00-start-here.ipynb");
      });
      navigator.storage?.persist(); // asks the browser not to discard the work when its disk fills
    },
  };
};
