// Finds out which steps of the short path the reader has done, on the plain pages or in the lab.

import { hasLastBet } from "../../components/home/lessons.js";
import { progressOf, storedUnder } from "./progress.js";

/** @typedef {{path: string, title: string, address: string, bet: string}} Step see step in publish/reader */

const root = new URL(".", location.href);

/** @type {(request: IDBRequest) => Promise<any>} */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = reject;
  });

/** @type {(path: string) => Promise<Content | undefined>} Returns the notebook that JupyterLite has stored, if any. */
const copyInLab = async (path) => {
  const name = `JupyterLite Storage - ${root.pathname}`;
  // Opening would create the database, and a page that is left meanwhile can keep the lab waiting for it.
  // eslint-disable-next-line browsers/supported -- without it, only the bets of the plain pages count
  if (!(await indexedDB.databases()).some((database) => database.name === name)) return undefined;
  const database = await resultOf(indexedDB.open(name));
  try {
    return (await resultOf(database.transaction("files").objectStore("files").get(path)))?.content;
  } finally {
    database.close();
  }
};

/** @param {Step} step */
export const isStepDone = async ({ path, address, bet }) => {
  const exercise = path.match(/^exercises\/(.*)\.ipynb$/)?.[1];
  if (!exercise)
    return Boolean(progressOf(new URL(address, root).pathname).get(bet)) || hasLastBet(await copyInLab(path));
  const stored = new Map(storedUnder(`faultline ${root.pathname} `)); // see hosts/site/course.js
  return JSON.parse(stored.get(exercise) ?? "{}").share >= 1;
};
