// The plugin of the web version, and its Course. The lab's extension loads this module
// where jupyter-lite.json names it.

import { ICommandPalette } from "@jupyterlab/apputils";
import { IFileBrowserFactory } from "@jupyterlab/filebrowser";
import { IMainMenu } from "@jupyterlab/mainmenu";
import { IDefaultDrive } from "@jupyterlab/services";
import { IStatusBar } from "@jupyterlab/statusbar";
import { IKernelClient, IKernelSpecs } from "@jupyterlite/services";
import { Widget } from "@lumino/widgets";
import { html } from "../../dom.js";
import { protectDocuments } from "../lab/conflicts.js";
import { buildAhead } from "./ahead.js";
import { bar, prepare } from "./bar.js";
import { courseOf } from "./buttons.js";
import { offerCorrections } from "./editions.js";
import { Kernel } from "./kernel.js";
import { openLinked, takeLinks } from "./links.js";
import { fitNarrowScreens } from "./narrow.js";
import { warnAfterStop } from "./notices.js";
import { offerOffline, offlineStatus } from "./offlinestatus.js";
import { leadToPlainPages } from "./onward.js";
import { sharePracticeAnswers } from "./practice.js";
import { preloadFirst } from "./session.js";
import { Store } from "./store.js";
import { watchOtherTabs } from "./tabs.js";
import { announceUpdates } from "./updates.js";
import { placeUploads } from "./uploads.js";
import { addWorkCommands } from "./workmenu.js";

/** @import { JupyterFrontEnd, JupyterFrontEndPlugin, LabShell } from "@jupyterlab/application" */
/** @import { BrowserStorageDrive } from "@jupyterlite/services" */

export { betsOf } from "./recorded.js";

/** @type {(store: Store) => void} */
let start;
/** @type {Promise<Store>} the student's files, once the plugin has started */
const started = new Promise((resolve) => (start = resolve));

/** @param {JupyterFrontEnd} app */
export const siteCourse = (app) => courseOf(app, started);

// The lab's name for it, so that a notebook opens in both without a question.
const spec = { name: "gonb", display_name: "Go (gonb)", language: "go", argv: [], resources: {} };

/**
 * JupyterLite replaces a file that has the new name, without a question or a backup.
 * @param {import("@jupyterlab/services").Contents.IManager} contents
 */
const refuseOverwriting = (contents) => {
  const rename = contents.rename.bind(contents);
  contents.rename = async (from, to) => {
    if (from !== to && (await contents.get(to, { content: false }).catch(() => null))) {
      // JupyterLab's dialogs read the status of a response.
      throw Object.assign(new Error(`${to} exists already: choose another name.`), { response: { status: 400 } });
    }
    return rename(from, to);
  };
};

/** @returns {Promise<JupyterFrontEndPlugin<void>>} */
export const sitePlugin = async () => {
  const linked = await takeLinks();
  document.head.append(html("link", { rel: "stylesheet", href: new URL("style.css", import.meta.url).href }));
  return {
    id: "faultline-charts:site",
    description: "Runs Go in the page.",
    autoStart: true,
    requires: [IKernelSpecs, IKernelClient, IStatusBar, IDefaultDrive, IMainMenu, IFileBrowserFactory, ICommandPalette],
    /** @type {(app: JupyterFrontEnd, specs: IKernelSpecs, client: IKernelClient, statusBar: IStatusBar, drive: BrowserStorageDrive, menu: IMainMenu, browsers: IFileBrowserFactory, palette: ICommandPalette) => void} */
    activate: (app, specs, client, statusBar, drive, menu, browsers, palette) => {
      refuseOverwriting(app.serviceManager.contents);
      const kernelOf = async (/** @type {string} */ id) => {
        const kernel = await client.getModel(id);
        return kernel instanceof Kernel ? kernel : undefined;
      };
      const store = new Store(app, drive);
      start(store);
      const work = addWorkCommands(store, { menu, palette, browsers });
      placeUploads(store, work.load);
      protectDocuments(store);
      watchOtherTabs(store);
      sharePracticeAnswers(app);
      leadToPlainPages(store);
      offerCorrections(store, menu, palette);
      announceUpdates(() => store.saveOpen());
      offerOffline(app, menu, palette);
      fitNarrowScreens(/** @type {LabShell} */ (app.shell));
      if (!linked.some((path) => path.startsWith("exercises/"))) preloadFirst();
      prepare(app.restored, () => buildAhead(app.shell, kernelOf));
      specs.register({ spec, create: async (options) => new Kernel(options) });
      // JupyterLite drops the cells that wait, but tells no kernel of an interrupt.
      client.interrupt = async (id) => {
        (await kernelOf(id))?.session.interrupt();
        warnAfterStop(() => store.saveOpen());
      };

      const about = "faultline:about",
        showAbout = () => app.commands.execute("docmanager:open", { path: "about-this-page.md" });
      app.commands.addCommand(about, { label: "About This Page", execute: showAbout });
      menu.helpMenu.addGroup([{ command: about }], 0);
      statusBar.registerStatusItem("faultline-bar", {
        item: new Widget({ node: bar }),
        align: "left",
        rank: 100,
        priority: 100,
      });
      bar.addEventListener("click", showAbout);
      statusBar.registerStatusItem("faultline-work", {
        item: new Widget({ node: work.status }),
        align: "left",
        rank: 99,
        priority: 101,
      });
      statusBar.registerStatusItem("faultline-offline", {
        item: new Widget({ node: offlineStatus }),
        align: "left",
        rank: 101,
      });
      app.restored.then(() => openLinked(store, linked)); // restoring the layout would hide a notebook that was opened earlier
    },
  };
};
