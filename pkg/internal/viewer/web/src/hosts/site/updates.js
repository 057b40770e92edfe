// Finds out whether a newer version of the site has been published, and switches to it.

import { manifest } from "./course.js";
import { root } from "./root.js";
import { notify } from "./notices.js";
import { registration } from "./offline.js";

const interval = 10 * 60_000; // milliseconds between two checks

/**
 * Returns the version on the server, if it can be reached and differs from this page's.
 * @returns {Promise<Manifest | undefined>}
 */
export const newerVersion = async () => {
  const latest = await fetch(new URL("version.json", root), { cache: "no-store", signal: AbortSignal.timeout(15_000) })
    .then((response) => response.json())
    .catch(() => undefined);
  return latest?.files && latest.version !== manifest.version ? latest : undefined;
};

/**
 * Reloads the page as the latest version: from the offline copy if that is complete, and otherwise from the server.
 * @param {Manifest} latest
 */
export const switchTo = async (latest) => {
  const registered = await registration();
  const stored = await globalThis.caches?.match(new URL("version.json", root), {
    cacheName: `faultline ${root.href} ${latest.version}`,
  });
  if (stored && registered?.waiting) {
    await new Promise((resolve) => {
      navigator.serviceWorker.addEventListener("controllerchange", resolve);
      setTimeout(resolve, 10_000); // a page that was loaded past the worker gets no event
      registered.waiting?.postMessage("take over");
    });
  } else if (!stored || registered?.installing) {
    if (!(await newerVersion()))
      throw new Error("The new version could not be downloaded. Check the network, and reload the page.");
    // The HTTP cache may hold the files that have changed. The old offline copy stays until the next one has reused it.
    const changed = Object.keys(manifest.files).filter(
      (file) => latest.files[file] && latest.files[file] !== manifest.files[file],
    );
    await Promise.allSettled(
      [...changed, "version.json"].map(async (file) => (await fetch(new URL(file, root), { cache: "reload" })).blob()),
    );
    await registered?.unregister();
  }
  location.reload();
};

/**
 * Checks for a new version now, regularly, and whenever the student returns to the tab.
 * @param {() => Promise<void>} save stores all open documents
 */
export const announceUpdates = (save) => {
  let announced = "";
  const check = async () => {
    const latest = await newerVersion();
    if (!latest || latest.version === announced) return;
    announced = latest.version;
    notify("update", "A new version of this site is available. Updating reloads the page and keeps your work.", {
      "Update now": async () => {
        announced = ""; // announce it again if this fails
        await save();
        notify("update", "Updating…");
        await switchTo((await newerVersion()) ?? latest);
      },
    });
    (await registration())?.update().catch(() => {}); // the next visit tries again
  };
  check();
  setInterval(check, interval);
  addEventListener("focus", check);
};
