// Warns of a document that is open in several tabs. ../lab/conflicts.js keeps both versions.

import { forEachDocument } from "../lab/conflicts.js";
import { baseName } from "../lab/documents.js";
import { root } from "./root.js";
import { notify } from "./notices.js";

/** @param {import("./store.js").Store} store */
export const watchOtherTabs = (store) => {
  const channel = new BroadcastChannel(`faultline ${root.pathname}`);
  channel.addEventListener("message", ({ data: { opened, alsoOpen } }) => {
    if (store.contextOf(opened)) channel.postMessage({ alsoOpen: opened });
    if (alsoOpen && store.contextOf(alsoOpen)) {
      notify(
        "tabs",
        `${baseName(alsoOpen)} is also open in another tab. If you edit it in both at the same time, one version becomes a backup.`,
      );
    }
  });
  forEachDocument(store.app, (context) => {
    Promise.all([context.ready, store.app.restored]).then(() => channel.postMessage({ opened: context.path }));
  });
};
