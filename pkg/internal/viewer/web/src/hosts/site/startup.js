// An inline script of the lab's page. It lets JupyterLite start, and says why if that fails.

import { warnOnPhone } from "./phone.js";

/**
 * Without this message, a page whose modules cannot be loaded stays blank.
 * @param {unknown} problem
 */
const explain = (problem) => {
  if ("jupyterapp" in window || !/imported module|importing a module|MIME type/i.test(String(problem))) return;
  document.body.textContent =
    "Faultline could not load its scripts. Check the network and reload the page. " +
    "If that does not help, tell your instructor: the web server must send .js files with the type text/javascript.";
  document.body.style.cssText = "margin: 3em; font: 18px sans-serif";
};

addEventListener("error", ({ message }) => explain(message));
addEventListener("unhandledrejection", ({ reason }) => explain(reason));
warnOnPhone(() => dispatchEvent(new Event("faultline-start"))); // see pkg/internal/site/scripts.go
