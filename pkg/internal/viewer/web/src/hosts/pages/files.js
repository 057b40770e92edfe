// The files that the lab has stored in this browser, for a page that does not run the lab.

import { baseName } from "../lab/documents.js";
import { root } from "../site/root.js";
import { noteOrigin } from "../site/trust.js";

const database = `JupyterLite Storage - ${root.pathname}`,
  table = "files";

/** @type {(request: IDBRequest) => Promise<any>} */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/** @type {(mode: IDBTransactionMode, use: (files: IDBObjectStore) => IDBRequest) => Promise<any>} */
const inTable = async (mode, use) => {
  const opening = indexedDB.open(database);
  opening.onupgradeneeded = () => opening.result.createObjectStore(table);
  const connection = await resultOf(opening);
  try {
    const transaction = connection.transaction(table, mode),
      request = use(transaction.objectStore(table));
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error); // such as a full storage
    });
    return request.result;
  } finally {
    connection.close();
  }
};

/** Reports whether the lab has a database. Opening would create one, and a page that is left meanwhile can keep the lab waiting. */
export const hasFiles = async () => Boolean((await indexedDB.databases?.())?.some(({ name }) => name === database));

/** @type {import("../site/backups.js").Files} */
export const files = {
  paths: () => inTable("readonly", (files) => files.getAllKeys()),
  current: async (path) => (await inTable("readonly", (files) => files.get(path))) ?? null,
  all: () => inTable("readonly", (files) => files.getAll()),
  async put({ path, type, format, content, last_modified }) {
    const model = { name: baseName(path), path, type, format, content, last_modified };
    noteOrigin(path);
    await inTable("readwrite", (files) =>
      files.put({ ...model, created: last_modified, mimetype: "", writable: true }, path),
    );
  },
  saveOpen: async () => {},
};
