// Puts a file that is uploaded to the list of files where it belongs: an exercise in the
// place of the blank one, and a file from Save All My Work into the storage.

import { Dialog, showDialog } from "@jupyterlab/apputils";
import { findExercise } from "../../components/exercise/recognise.js";
import { baseName, carriesMore, exerciseIn, jsonOf, notebookOf, sameWriting } from "../lab/documents.js";
import { course, isBlank } from "./course.js";
import { markDownloaded } from "./downloads.js";
import { notify } from "./notices.js";
import { takeIn } from "./recorded.js";

/** @typedef {import("../lab/documents.js").Document} Document */
/** @typedef {import("./store.js").Store} Store */
/** @typedef {import("@jupyterlab/services").Contents.IModel} Saved of which the list of files reads only the name and the path */

/**
 * Returns the path for an uploaded exercise. It asks if the exercise has been begun in this browser.
 * @type {(store: Store, upload: Document, place: string) => Promise<string>}
 */
const choosePath = async (store, upload, place) => {
  const here = await store.current(place);
  if (upload.path === place || !here || sameWriting(here, upload) || (await isBlank(here))) return place;
  const { button } = await showDialog({
    title: `Replace your work on ${baseName(place)}?`,
    body: `This browser has different work on that exercise. If you replace it with ${baseName(upload.path)}, it is kept as a backup.`,
    buttons: [Dialog.cancelButton({ label: "Keep both" }), Dialog.warnButton({ label: "Replace" })],
  });
  return button.accept ? place : upload.path;
};

/** @type {(store: Store, upload: Document) => Promise<string>} */
const placeFile = async (store, upload) => {
  const content = notebookOf(upload);
  const exercise = content && findExercise(course.exercises, exerciseIn(content, upload.path));
  const path = exercise ? await choosePath(store, upload, exercise.path) : upload.path;
  /** @type {Document} */
  const file = { ...upload, path, ...(content && { type: "notebook", format: "json", content }) };
  const here = await store.current(path);
  if (here?.type === "directory") throw new Error(`${path} is a folder. Rename the file, and upload it again.`);
  if (here && !sameWriting(here, file) && (carriesMore(here, file) || !(await isBlank(here))))
    store.tellOfBackup(`The previous version of ${baseName(path)}`, await store.backUp(here));
  takeIn(file);
  await store.put(file);
  markDownloaded([file]);
  if (path === exercise?.path) {
    notify(
      `upload ${path}`,
      `${baseName(upload.path)} is now your copy of ${path}. Press Verdict in it to record its points.`,
      { "Open it": () => store.show(path) },
    );
  }
  return path;
};

/**
 * @param {Store} store
 * @param {(archive: unknown, name: string) => Promise<void>} loadWork
 */
export const placeUploads = (store, loadWork) => {
  const { contents } = store,
    save = contents.save;
  /** @type {Map<string, string>} the bytes so far of uploads that arrive in chunks */
  const partial = new Map();
  /** @type {Promise<unknown>} several files may be dropped together, and may be the same exercise */
  let turn = Promise.resolve();
  contents.save = async (path, model) => {
    const { name, format, content, chunk } = /** @type {Content} */ (model);
    if (!name || format !== "base64") return save(path, model); // not from the list of files
    const bytes = ((chunk && chunk !== 1 && partial.get(path)) || "") + atob(content ?? "");
    partial.set(path, bytes);
    if (chunk > 0) return /** @type {Saved} */ ({ name, path }); // the last chunk is -1
    partial.delete(path);
    const upload = { path, type: "file", format, content: btoa(bytes), last_modified: new Date().toISOString() };
    const value = /\.ipynb$/i.test(path) ? undefined : jsonOf(upload);
    const placed = turn.then(async () =>
      value?.faultline_work
        ? loadWork(value, name).then(() => /** @type {Saved} */ ({ name, path, type: "file" }))
        : contents.get(await placeFile(store, upload), { content: false }),
    );
    turn = placed.catch(() => {});
    return placed;
  };
};
