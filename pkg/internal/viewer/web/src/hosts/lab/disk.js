// Applies conflicts.js to the files of the lab's server.

import { Notification } from "@jupyterlab/apputils";
import { messageOf } from "../../errors.js";
import { backUpBeforeSave, protectDocuments } from "./conflicts.js";
import { isOurServer } from "./course.js";
import { saveBackup } from "./documents.js";

/** @type {(app: import("@jupyterlab/application").JupyterFrontEnd) => import("./conflicts.js").Files} */
const diskOf = (app) => ({
  app,
  async changedElsewhere({ path, contentsModel: known }) {
    if (!isOurServer()) return undefined; // the user's own JupyterLab keeps its behaviour
    const file = await app.serviceManager.contents
      .get(path, { type: "file", format: "base64", content: true, hash: true }) // as bytes, since it may be damaged
      .catch((error) => (error.response?.status === 404 ? undefined : Promise.reject(error)));
    const property = known?.hash ? "hash" : "last_modified"; // JupyterLab has no hash after Overwrite
    return file?.[property] === known?.[property] ? undefined : file;
  },
  async backUp({ path, type, format, content }) {
    try {
      return await saveBackup(app.serviceManager.contents, path, { type, format, content });
    } catch (cause) {
      throw new Error(`Nothing was replaced, because no backup can be saved: ${messageOf(cause)}`, { cause });
    }
  },
  tellOfBackup(subject, path) {
    const open = { label: "Open the backup", callback: () => app.commands.execute("docmanager:open", { path }) };
    Notification.info(`${subject} is kept as ${path}.`, { autoClose: false, actions: [open] });
  },
});

/** @type {import("@jupyterlab/application").JupyterFrontEndPlugin<void>} */
export const diskPlugin = {
  id: "faultline-charts:disk",
  description: "Reloads or backs up a file that has changed on disk.",
  autoStart: true,
  activate: (app) => {
    const { contents } = app.serviceManager,
      save = contents.save.bind(contents),
      disk = diskOf(app);
    contents.save = (path, model) => backUpBeforeSave(disk, path, model).then(() => save(path, model));
    protectDocuments(disk);
  },
};
