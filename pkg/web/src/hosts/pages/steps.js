// Finds out which steps of the short path the reader has done, on the plain pages or in the lab.

import { hasLastBet } from "../../components/home/lessons.js";
import { progressOf, storedUnder } from "./progress.js";

/** @typedef {{path: string, title: string, address: string, bet: string}} Step see step in publish/reader */

const root = new URL(".", location.href);

/** @type {(path: string) => Promise<Content | undefined>} Returns the notebook that JupyterLite has stored, if any. */
const copyInLab = (path) =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open(`JupyterLite Storage - ${root.pathname}`);
    opening.onupgradeneeded = () => opening.transaction?.abort(); // only the lab creates its database
    opening.onerror = reject;
    opening.onsuccess = () => {
      const database = opening.result,
        request =
          database.objectStoreNames.contains("files") && database.transaction("files").objectStore("files").get(path);
      database.close(); // after the request has ended
      if (!request) return resolve(undefined);
      request.onsuccess = () => resolve(request.result?.content);
      request.onerror = reject;
    };
  });

/** @param {Step} step */
export const isStepDone = async ({ path, address, bet }) => {
  const exercise = path.match(/^exercises\/(.*)\.ipynb$/)?.[1];
  if (!exercise)
    return Boolean(progressOf(new URL(address, root).pathname).get(bet)) || hasLastBet(await copyInLab(path));
  const stored = new Map(storedUnder(`faultline ${root.pathname} `)); // see hosts/site/course.js
  return JSON.parse(stored.get(exercise) ?? "{}").share >= 1;
};
