// The first script of every page. It tells the reader if the browser cannot show the page.
// It must run in any browser, so this module and its imports have no const, let or for-of.

import oldest from "go:oldest.json";
import { emulateHas } from "./has.js";

var isWebLab = Boolean(document.currentScript?.hasAttribute("data-lab"));

/** @param {string} condition */
var supports = (condition) => Boolean(window.CSS?.supports?.(condition));

/** Tests for features that came with the oldest supported versions, because a browser's name proves nothing. */
var isSupported = () =>
  "findLast" in [] &&
  "TextDecoderStream" in window && // Firefox 105
  (supports("(container-type: size)") || supports("(-moz-appearance: none)")); // Safari 16 and Chrome 105

var hasModuleWorkers = () => {
  var isAsked = false;
  try {
    // A browser that knows the option reads it, and then refuses its value before it starts anything.
    new Worker("", Object.defineProperty({}, "type", { get: () => (isAsked = true) }));
  } catch {
    return isAsked;
  }
  return false;
};

/** Returns what the reader has to be told, or "". */
var problem = () => {
  var runsPrograms = isWebLab || document.getElementById("programs");
  if (isWebLab && !(isSupported() && hasModuleWorkers()))
    return (
      "This browser is too old for Faultline’s lab. Update it, or use " +
      `Safari ${oldest.safari}, Chrome ${oldest.chrome}, Firefox 114 or a later version.`
    );
  if (!isSupported())
    return (
      "This browser is too old for Faultline, so parts of this page may be missing or wrong. Update it, or use " +
      `Safari ${oldest.safari}, Chrome ${oldest.chrome}, Firefox ${oldest.firefox} or a later version.`
    );
  if (runsPrograms && !window.WebAssembly)
    return (
      "WebAssembly is turned off in this browser, so this page cannot run experiments. " +
      "Allow it for this site (in Safari, turn off Lockdown Mode for the site), or use another browser."
    );
  return "";
};

/** @param {string} text */
var tell = (text) => {
  var notice = document.createElement("div"),
    close = document.createElement("button");
  notice.id = "faultline-browser-notice";
  notice.setAttribute("role", "alert");
  notice.textContent = text;
  notice.style.cssText =
    "position: fixed; top: 0; left: 0; right: 0; z-index: 100000; padding: 12px 16px; " +
    "border-bottom: 2px solid #885200; background: #fff3c4; color: #1b2230; font: 16px/1.4 sans-serif";
  close.textContent = "Close";
  close.style.cssText = "margin-left: 1em; border: 1px solid; background: #fff; color: inherit; font: inherit";
  close.onclick = () => (notice.style.display = "none");
  notice.appendChild(close);
  document.body.insertBefore(notice, document.body.firstChild);
};

var check = () => {
  if ("faultlineBrowserChecked" in window) return; // the web version's page and the lab's extension both have this script
  Object.defineProperty(window, "faultlineBrowserChecked", { value: true });
  var text = problem();
  if (text) tell(text);
  // eslint-disable-next-line browsers/supported -- this is the test for it
  if (isSupported() && !supports("selector(:has(*))")) emulateHas();
};

if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", check);
else check();
