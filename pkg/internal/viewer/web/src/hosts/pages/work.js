// The root page's buttons that save and load all work. They use the lab's file and its rules.

import { button, html, setText } from "../../dom.js";
import { messageOf } from "../../errors.js";
import { jsonOf } from "../lab/documents.js";
import { chooseFiles } from "../site/chooser.js";
import { files } from "./files.js";

/** @type {import("../site/archive.js").Ask} */
const ask = ({ title, body, mine, theirs }) =>
  new Promise((resolve) => {
    const answers = [mine, theirs].map((label) => button(label, () => dialog.close(label), { class: "button" }));
    /** @type {HTMLDialogElement} */
    const dialog = html(
      "dialog",
      { "aria-label": title },
      html("h2", {}, title),
      html("p", {}, body),
      html("p", { class: "actions" }, ...answers),
    );
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue === theirs);
    });
    document.querySelector("main")?.append(dialog);
    dialog.showModal();
  });

/** @param {HTMLElement} place */
export const offerWorkFile = (place) => {
  const report = html("p", { class: "report", role: "status" });
  /** @param {(archive: typeof import("../site/archive.js")) => Promise<string>} act */
  const tell = async (act) => setText(report, await import("../site/archive.js").then(act).catch(messageOf));
  const save = () => tell(({ saveWork }) => saveWork(files));
  /** @param {File[]} chosen */
  const load = (chosen) =>
    tell(async ({ loadWork }) => {
      const reports = [];
      for (const file of chosen) {
        const value = jsonOf({ path: file.name, format: "text", content: await file.text() });
        reports.push(await loadWork(files, value, file.name, ask));
      }
      return reports.join("\n\n");
    });
  const buttons = [
    button("Save All My Work", save, { class: "button" }),
    button("Load My Work…", () => chooseFiles(load), { class: "button" }),
  ];
  place.append(html("p", { class: "actions" }, ...buttons), report);
};
