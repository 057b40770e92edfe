// Copies all of an origin's localStorage and IndexedDB to and from a value that JSON can hold.

/** @typedef {{name: string, version: number, tables: Record<string, [IDBValidKey, unknown][]>}} Database */
/** @typedef {{local: Record<string, string>, databases: Database[]}} Stored */

/** @type {(request: IDBRequest) => Promise<any>} */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/** @type {(connection: IDBDatabase, name: string) => Promise<[IDBValidKey, unknown][]>} */
const readTable = async (connection, name) => {
  const table = connection.transaction(name).objectStore(name);
  const [keys, values] = await Promise.all([table.getAllKeys(), table.getAll()].map(resultOf));
  return keys.map((key, i) => [key, values[i]]);
};

/** @type {() => Promise<Stored>} */
const readStorage = async () => {
  const databases = [];
  for (const { name, version } of await indexedDB.databases()) {
    const connection = await resultOf(indexedDB.open(name));
    const tables = {};
    for (const table of connection.objectStoreNames) tables[table] = await readTable(connection, table);
    connection.close();
    databases.push({ name, version, tables });
  }
  return { local: { ...localStorage }, databases };
};

/** @type {(stored: Stored) => Promise<void>} */
const writeStorage = async ({ local, databases }) => {
  // One key has the site's whole address, and each test server has another port.
  const moved = (key) => key.replace(/http:\/\/[^/]+/, location.origin);
  for (const [key, value] of Object.entries(local)) localStorage.setItem(moved(key), value);
  for (const { name, version, tables } of databases) {
    const opening = indexedDB.open(name, version);
    opening.onupgradeneeded = () => {
      for (const [table, rows] of Object.entries(tables)) {
        const created = opening.result.createObjectStore(table);
        for (const [key, value] of rows) created.put(value, key);
      }
    };
    (await resultOf(opening)).close();
  }
};
