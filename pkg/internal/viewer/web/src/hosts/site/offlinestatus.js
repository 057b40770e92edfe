// The offline copy as a choice: an item in the status bar, and a command in the File menu.

import { html } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { manifest } from "./course.js";
import { notify } from "./notices.js";
import { isChosen, keepOffline, offlineNews, removeOfflineCopy, shareStored } from "./offline.js";

const size = `${Math.ceil(manifest.bytes / 1e6)} MB`;
const command = "faultline:offline";

export const offlineStatus = html("button", { class: "faultline-offline jp-StatusBar-TextItem" });

/** @type {"absent" | "storing" | "stored"} */
let state = "absent";

/** @type {(next: typeof state, share?: number) => void} */
const show = (next, share = 0) => {
  state = next;
  offlineStatus.textContent = {
    absent: `Use offline (${size})`,
    storing: `Storing the offline copy: ${Math.floor(100 * share)}%`,
    stored: "Works offline",
  }[state];
};

const store = async () => {
  show("storing");
  const timer = setInterval(async () => {
    const share = await shareStored(manifest);
    if (state === "storing") show(state, share);
  }, 1000);
  try {
    await keepOffline();
    show("stored");
  } catch (error) {
    show("absent");
    notify("offline", `The offline copy is not complete: ${messageOf(error)}.`, {
      "Try again": store,
      "Remove the copy": removeOfflineCopy,
    });
  } finally {
    clearInterval(timer);
  }
};

const explain = () => {
  if (!navigator.serviceWorker) {
    notify("offline", "Offline use needs an https address, and some browsers do not allow it in a private window.");
  } else if (state === "absent") {
    notify(
      "offline",
      `This browser can store the whole course, so that it opens without a network. That is a download of up to ${size}. The copy then updates itself when the course changes.`,
      { [`Download ${size}`]: store },
    );
  } else if (state === "storing") {
    notify("offline", `The course (${size}) is being stored in this browser. You can keep working.`);
  } else {
    notify(
      "offline",
      `This browser has a copy of the whole course (${size}), and keeps it up to date. Removing the copy does not affect your work.`,
      { "Remove the copy": removeOfflineCopy },
    );
  }
};

/**
 * Offers the offline copy. If this browser has one, or has begun one, brings it up to date.
 * @param {import("@jupyterlab/application").JupyterFrontEnd} app
 * @param {import("@jupyterlab/mainmenu").IMainMenu} menu
 * @param {import("@jupyterlab/apputils").ICommandPalette} palette
 */
export const offerOffline = async (app, menu, palette) => {
  show("absent");
  offlineStatus.addEventListener("click", explain);
  offlineNews.addEventListener("removed", () => show("absent"));
  app.commands.addCommand(command, { label: `Offline Copy (${size})…`, execute: explain });
  palette.addItem({ command, category: "Faultline" });
  menu.fileMenu.addGroup([{ command }], 4.1);
  if (await isChosen()) await store();
};
