// The script that JupyterLab loads first. It leaves a container in _JUPYTERLAB, which JupyterLab
// then asks for the modules "./mimeExtension" and "./extension".
//
// Our modules import JupyterLab's packages in the usual way. The bundler (pkg/internal/viewer/frontend)
// turns those imports into uses of faultlineShared, so that they get the running instances.

import "../../browser/check.js";
import { html } from "../../dom.js";

const source = /** @type {HTMLScriptElement} */ (document.currentScript).src;
const version = /remoteEntry\.(\w+)\.js/.exec(source)?.[1] ?? "";
const addressOf = (/** @type {string} */ name) => new URL(`${version}/${name}`, source).href;

/** @type {Record<string, Record<string, { get(): Promise<() => unknown> }>>} the packages that JupyterLab shares, by name and version */
let scope = {};

globalThis.faultlineShared = {
  modules: {},
  async load(names) {
    await Promise.all(
      names.map(async (name) => {
        const [shared] = Object.values(scope[name] ?? {});
        if (!shared) throw new Error(`JupyterLab does not share ${name}`);
        this.modules[name] = (await shared.get())();
      }),
    );
  },
};

/** @type {Promise<typeof import("./extension.js")> | undefined} */
let loading;

const load = () =>
  (loading ??= Promise.all([
    import(addressOf("extension.js")),
    // The viewer measures itself when it opens, so its style must be there. Without a style, the lab is still usable.
    new Promise((done) =>
      document.head.append(
        html("link", { rel: "stylesheet", href: addressOf("style.css"), onload: done, onerror: done }),
      ),
    ),
  ]).then(([extension]) => extension));

globalThis._JUPYTERLAB ??= {};
globalThis._JUPYTERLAB["faultline-charts"] = {
  init: (/** @type {typeof scope} */ shared) => {
    scope = shared;
  },
  get: async (/** @type {string} */ name) => {
    const { renderers, plugins } = await load();
    const exported = name === "./mimeExtension" ? renderers : await plugins();
    return () => ({ __esModule: true, default: exported });
  },
};
