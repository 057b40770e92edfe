// The service worker, which is installed when the student asks for the offline copy.
// It keeps one whole, verified version of the site, so that the page opens without a
// network. A newer version takes over when the page asks for it (updates.js), or
// when all tabs are closed.
// pkg/internal/site/offline.go writes the manifest above this text.

const worker = /** @type {ServiceWorkerScope} */ (/** @type {unknown} */ (globalThis));
const { registration, site } = worker,
  { scope } = registration;
const prefix = `faultline ${scope} `; // one host may have several sites
const name = prefix + site.version;
const manifest = scope + "version.json"; // stored last, so it marks a complete copy
const reserve = 20e6; // bytes that must remain free for the student's work

const otherVersions = async () => (await caches.keys()).filter((other) => other.startsWith(prefix) && other !== name);

/**
 * Returns a copy of a response if its body has the given hash. A page can be opened
 * from the copy even if the response was redirected.
 * @type {(response: Response | undefined, hash: string) => Promise<Response | undefined>}
 */
const verified = async (response, hash) => {
  if (!response?.ok) return undefined;
  const body = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", body));
  const actual = [...digest].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return actual.startsWith(hash) ? new Response(body, { headers: response.headers }) : undefined;
};

/** @type {(cache: Cache, file: string, hash: string) => Promise<void>} */
const storeFile = async (cache, file, hash) => {
  const address = scope + encodeURI(file);
  if (await cache.match(address)) return; // from a visit that was cut short
  const response =
    (await verified(await caches.match(address, { ignoreVary: true }), hash)) ?? // from an earlier version
    (await verified(await fetch(address, { cache: "force-cache" }), hash)) ??
    (await verified(await fetch(address, { cache: "reload" }), hash));
  if (!response) throw new Error(`the server sent a wrong or missing ${file}`);
  await cache.put(address, response);
};

const hasRoom = async () => {
  const { quota = Infinity, usage = 0 } = (await navigator.storage?.estimate?.()) ?? {};
  return (await caches.has(name)) || quota - usage >= site.bytes + reserve;
};

const deleteOtherVersions = async () => {
  for (const other of await otherVersions()) await caches.delete(other);
};

const storeAll = async () => {
  if (!registration.active && !(await hasRoom())) await deleteOtherVersions(); // no worker serves them
  if (!(await hasRoom())) throw new DOMException("", "QuotaExceededError");
  const cache = await caches.open(name),
    files = Object.entries(site.files);
  const storeSome = async () => {
    for (let next; (next = files.pop());) await storeFile(cache, ...next);
  };
  await Promise.all([storeSome(), storeSome(), storeSome()]).finally(() => files.splice(0));
  await cache.put(manifest, new Response(JSON.stringify(site), { headers: { "Content-Type": "application/json" } }));
};

/** Stores the site. Returns the reason if that fails, and "" otherwise. */
const tryToStore = async () => {
  try {
    await storeAll();
    return "";
  } catch (error) {
    if (error instanceof Error && error.name === "QuotaExceededError") {
      await caches.delete(name);
      return "the browser's storage is too small";
    }
    if (error instanceof TypeError) return "the network failed";
    return /** @type {Error} */ (error).message || "the browser gave no reason"; // "" would mean success
  }
};

const install = async () => {
  const problem = await tryToStore();
  if (problem) {
    for (const page of await worker.clients.matchAll({ includeUncontrolled: true }))
      page.postMessage({ scope, problem });
    throw new Error(problem);
  }
  // The pages of a site without a manifest cannot ask for a new version, so it takes over unasked.
  const manifests = await Promise.all(
    (await otherVersions()).map((cacheName) => caches.match(manifest, { cacheName })),
  );
  if (!manifests.some(Boolean)) await worker.skipWaiting();
};

/** Deletes earlier versions, unless another tab may still be running one. */
const tidy = async () => {
  const tabs = await worker.clients.matchAll({ type: "window" });
  if (tabs.length <= 1 && !registration.installing && !registration.waiting) await deleteOtherVersions();
};

/** @param {Request} request */
const answer = async (request) => {
  const { origin, pathname, search } = new URL(request.url);
  const kept = (/** @type {string} */ path) =>
    caches.match(origin + path.replace(/\/$/, "/index.html"), { cacheName: name, ignoreVary: true });
  const file = await kept(pathname);
  const wantsServer =
    request.url === manifest ? request.cache === "no-store" : request.cache === "reload" && request.destination === "";
  if (file) return wantsServer ? fetch(request).catch(() => file) : file;
  if (await kept(pathname + "/")) return Response.redirect(`${origin}${pathname}/${search}`); // as a server does for a folder
  // A tab of an earlier version still finds the files that are named by their content.
  return (
    (/\b[0-9a-f]{7,}\b/.test(request.url.slice(scope.length)) &&
      (await caches.match(origin + pathname, { ignoreVary: true }))) ||
    fetch(request)
  );
};

worker.addEventListener("install", (event) => event.waitUntil(install()));
worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener("message", (event) => {
  if (event.data === "store") event.waitUntil(tryToStore().then((problem) => event.ports[0].postMessage(problem)));
  else event.waitUntil(event.data === "take over" ? worker.skipWaiting() : tidy());
});
worker.addEventListener("fetch", (event) => {
  if (event.request.method === "GET") event.respondWith(answer(event.request));
});
