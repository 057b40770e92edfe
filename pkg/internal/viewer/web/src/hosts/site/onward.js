// Leads from an exercise to the next lesson's plain page, where the site has one.

import { plainPageOf } from "./course.js";
import { attempt } from "./notices.js";

/** @typedef {import("./store.js").Store} Store */

/**
 * Redirects the links to lessons in a paragraph that begins with "Next:" in bold.
 * @type {(store: Store, panel: import("@jupyterlab/notebook").NotebookPanel) => void}
 */
const redirect = (store, { content: { rendermime } }) => {
  const usual = rendermime.linkHandler;
  /** @type {(link: HTMLElement, path: string, id?: string) => void} */
  const handleLink = (link, path, id) => {
    const isNext = link.closest("p")?.querySelector("strong")?.textContent === "Next:",
      page = isNext && plainPageOf(path);
    if (!page) return usual?.handleLink(link, path, id);
    link.addEventListener("click", (event) => {
      event.preventDefault();
      attempt(() => store.saveOpen().then(() => location.assign(page)));
    });
  };
  Object.assign(rendermime, { linkHandler: { ...usual, handleLink } }); // each notebook has its own registry
};

/** @param {Store} store */
export const leadToPlainPages = (store) =>
  store.app.docRegistry.addWidgetExtension("Notebook", {
    createNew: (panel, { path }) => {
      if (path.startsWith("exercises/")) redirect(store, /** @type {any} */ (panel));
    },
  });
