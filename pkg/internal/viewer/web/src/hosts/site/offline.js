// The page's side of the service worker (serviceworker.js): makes and removes the offline copy.

import { root } from "./root.js";

const script = new URL("offline.js", root).href;

/** Dispatches "removed" when the offline copy has been given up. */
export const offlineNews = new EventTarget();

/** Returns this site's registration, and not that of a site in a folder above it. */
export const registration = async () => {
  const found = await navigator.serviceWorker?.getRegistration(root).catch(() => undefined);
  return found?.scope === root.href ? found : undefined;
};

const prefix = `faultline ${root.href} `; // of this site's caches; the version follows

/** @param {string} start */
const cacheNames = async (start) =>
  ((await globalThis.caches?.keys().catch(() => [])) ?? []).filter((name) => name.startsWith(start));

/** Returns whether this browser has a copy of any version of the site, or has begun one. */
export const isChosen = async () => (await cacheNames(prefix)).length > 0;

/**
 * Returns the share of a version's files that have been stored.
 * @param {Manifest} manifest
 */
export const shareStored = async ({ version, files }) => {
  if (!(await caches.has(prefix + version))) return 0; // opening it would create it
  const stored = await (await caches.open(prefix + version)).keys();
  return Math.min(1, stored.length / Object.keys(files).length);
};

/** Returns the active service worker. A new one stores the site before it becomes active. */
const activeWorker = async () => {
  const active = (await registration())?.active;
  if (active) return active;
  let problem = "the course could not be stored";
  navigator.serviceWorker.onmessage = ({ data }) => {
    if (data.scope === root.href) problem = data.problem;
  };
  const registered = await navigator.serviceWorker.register(script).catch((cause) => {
    throw new Error(problem, { cause });
  });
  const { installing } = registered;
  if (installing) {
    await new Promise((resolve, reject) =>
      installing.addEventListener("statechange", () => {
        if (installing.state === "activated") resolve(undefined);
        if (installing.state === "redundant") setTimeout(() => reject(new Error(problem)), 500); // the worker's message may come later
      }),
    );
  }
  const worker = registered.active ?? registered.waiting;
  if (!worker) throw new Error(problem);
  return worker;
};

/** Resolves when the browser has the whole site. An error's message says why it has not. */
export const keepOffline = async () => {
  const worker = await activeWorker();
  if (!(await caches.match(new URL("version.json", root)))) {
    // After a copy has been removed, Chromium revives its worker as long as a tab uses it, and does not install it again.
    const { port1, port2 } = new MessageChannel();
    worker.postMessage("store", [port2]);
    const problem = await new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
    if (problem) throw new Error(problem);
  }
  worker.postMessage("tidy");
};

/**
 * Deletes the caches whose names have a prefix, and their workers. Returns whether there were any.
 * @param {string} start
 */
const remove = async (start) => {
  const names = await cacheNames(start);
  if (names.length === 0) return false;
  for (const one of await navigator.serviceWorker.getRegistrations()) {
    if (names.some((name) => name.startsWith(`faultline ${one.scope} `))) await one.unregister();
  }
  for (const name of names) {
    // A deleted cache keeps its space while anything refers to it, so it is emptied first.
    const cache = await caches.open(name);
    await Promise.all((await cache.keys()).map((request) => cache.delete(request)));
    await caches.delete(name);
  }
  offlineNews.dispatchEvent(new Event("removed"));
  return true;
};

/** Deletes this site's offline copy. */
export const removeOfflineCopy = () => remove(prefix);

/** Deletes the offline copies of all Faultline sites on this host, which share one quota. Returns whether there were any. */
export const removeOfflineCopies = () => remove("faultline ");
