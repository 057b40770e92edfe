// The service worker. It keeps one whole version of the site, so that the page
// opens without a network. A newer version takes over when all tabs are closed.
// site.go writes the list of files above this text.
"use strict";
(() => {
  const worker = /** @type {ServiceWorkerScope} */ (/** @type {unknown} */ (globalThis));
  const { scope } = worker.registration;
  const prefix = `faultline ${scope} `; // one host may have several sites
  const name = prefix + worker.site.version;

  const keepAll = async () => {
    const cache = await caches.open(name);
    const files = [...worker.site.files];
    const keepSome = async () => {
      for (let file; (file = files.pop());) {
        const address = scope + encodeURI(file);
        if (await cache.match(address)) continue; // from a visit that was cut short
        const response = file.endsWith(".bin") // named by its content
          ? await caches.match(address) ?? await fetch(address, { cache: "force-cache" })
          : await fetch(address, { cache: "no-cache" });
        if (!response.ok) throw new Error(`${file}: ${response.status}`);
        // A copy, since a page cannot be opened from a response that was redirected.
        await cache.put(address, new Response(response.body, { headers: response.headers }));
      }
    };
    await Promise.all([keepSome(), keepSome(), keepSome()]);
  };

  const takeOver = async () => {
    for (const old of await caches.keys()) {
      if (old.startsWith(prefix) && old !== name) await caches.delete(old);
    }
    await worker.clients.claim();
  };

  /** @param {Request} request */
  const answer = async (request) => {
    const { origin, pathname, search } = new URL(request.url);
    const kept = (/** @type {string} */ path) => caches.match(origin + path.replace(/\/$/, "/index.html"), { cacheName: name, ignoreVary: true });
    const file = await kept(pathname);
    if (file) return file;
    return await kept(pathname + "/") ? Response.redirect(`${origin}${pathname}/${search}`) : fetch(request); // as a server does for a folder
  };

  worker.addEventListener("install", (event) => event.waitUntil(keepAll()));
  worker.addEventListener("activate", (event) => event.waitUntil(takeOver()));
  worker.addEventListener("fetch", (event) => {
    if (event.request.method === "GET") event.respondWith(answer(event.request));
  });
})();
