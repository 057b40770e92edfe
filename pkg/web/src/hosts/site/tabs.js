// Handles a document that is open in several tabs. When JupyterLab asks which version
// to keep, store.js backs up the loser of "Overwrite", and this file that of "Revert".

import { root } from "./root.js";
import { baseName, sameWriting } from "./documents.js";
import { notify } from "./notices.js";
import { inMemory } from "./store.js";

/** @typedef {import("./store.js").Store} Store */

/** @type {(store: Store, context: import("./store.js").Context) => void} */
const backUpBeforeRevert = (store, context) => {
  const revert = context.revert.bind(context);
  context.revert = async () => {
    const stored = context.model.dirty && (await store.changedElsewhere(context));
    if (stored && !sameWriting(stored, inMemory(context))) {
      store.tellOfBackup(
        `${baseName(context.path)} was replaced by another version. What you had written in this tab`,
        await store.backUp(inMemory(context)),
      );
    }
    return revert();
  };
};

/** @param {Store} store */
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
  /** @type {WeakSet<object>} several views can share a context */
  const watched = new WeakSet();
  for (const factory of ["Notebook", "Editor"]) {
    store.app.docRegistry.addWidgetExtension(factory, {
      createNew: (_, context) => {
        if (watched.has(context)) return;
        watched.add(context);
        backUpBeforeRevert(store, context);
        Promise.all([context.ready, store.app.restored]).then(() => channel.postMessage({ opened: context.path }));
      },
    });
  }
  // A tab that the student returns to shows what was written elsewhere, which avoids most conflicts.
  addEventListener("focus", async () => {
    for (const context of store.contexts()) {
      if ((await store.changedElsewhere(context)) && !context.model.dirty) await context.revert();
    }
  });
};
