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

let removed = false;

/** Resolves when the browser has the whole site. An error's message says why it has not. */
export const keepOffline = async () => {
  if (removed) throw new Error("the browser's storage is full");
  const active = (await registration())?.active;
  if (active) return active.postMessage("tidy");
  let problem = "the course could not be stored";
  navigator.serviceWorker.onmessage = ({ data }) => {
    if (data.scope === root.href) problem = data.problem;
  };
  const { installing } = await navigator.serviceWorker.register(script).catch((cause) => {
    throw new Error(problem, { cause });
  });
  if (!installing) return;
  await new Promise((resolve, reject) =>
    installing.addEventListener("statechange", () => {
      if (installing.state === "activated") resolve(undefined);
      if (installing.state === "redundant") setTimeout(() => reject(new Error(problem)), 500); // the worker's message may come later
    }),
  );
  installing.postMessage("tidy");
};

/**
 * Deletes the offline copies of all Faultline sites on this host, which share one
 * quota. Returns whether there were any.
 */
export const removeOfflineCopies = async () => {
  const names = ((await globalThis.caches?.keys()) ?? []).filter((name) => name.startsWith("faultline "));
  if (names.length === 0) return false;
  removed = true;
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
