// The warning that a phone gets before the lab downloads anything large. In WebKit the lab
// needs 1.3 to 1.5 GB, which is about where an iPhone ends a tab.

import { button, html } from "../../dom.js";
import { plainPageAmong } from "./plainpage.js";

const root = new URL("..", location.href); // this is a part of lab/index.html
const key = `faultline-phone ${root.pathname}`;

/** A phone may be held sideways, and a laptop's window may be narrow, so the window's width does not count. */
const isPhone = () => matchMedia("(pointer: coarse)").matches && Math.min(screen.width, screen.height) < 600;

const hasContinued = () => {
  try {
    return localStorage.getItem(key) !== null;
  } catch {
    return false; // the browser refuses storage
  }
};

/** Returns the label and address of the linked lesson's plain page, or else those of the front page. */
const plainPage = async () => {
  const path = new URL(location.href).searchParams.get("path")?.replace(/%2F/gi, "/"); // some platforms encode a link twice
  /** @type {Manifest["files"]} */
  const files = await fetch(new URL("version.json", root))
    .then(async (response) => (await response.json()).files)
    .catch(() => ({}));
  const page = plainPageAmong(path ?? "", files, root);
  if (page) return ["Read this lesson as a plain page", page];
  const hasPages = Object.keys(files).some((file) => file.startsWith("read/"));
  return [hasPages ? "Read the lessons as plain pages" : "Go to the front page", "../"];
};

const choice =
  "display: block; box-sizing: border-box; width: 100%; margin-top: 12px; padding: 12px; border: 1px solid #0b5cad; border-radius: 8px; font: inherit; text-align: center; text-decoration: none;";

/**
 * Calls start immediately, or on a phone once its reader has chosen to continue.
 * @param {() => void} start
 */
export const warnOnPhone = async (start) => {
  if (!isPhone() || hasContinued()) return start();
  const [label, href] = await plainPage();
  const proceed = () => {
    warning.remove();
    start();
    localStorage.setItem(key, "continue"); // last, because it may fail
  };
  const warning = html(
    "main",
    {
      id: "faultline-phone",
      style: "max-width: 30em; margin: auto; padding: 16px 24px; font: 17px/1.5 system-ui, sans-serif",
    },
    html("h1", { style: "font-size: 24px; line-height: 1.25" }, "The lab needs over 1 GB of memory"),
    html(
      "p",
      {},
      "It runs Go’s compiler in this tab, and a phone may close a tab that uses so much. You need the lab only to edit code and do exercises, which work best on a laptop.",
    ),
    html("a", { href, style: `${choice} background: #0b5cad; color: #fff` }, label),
    button("Continue to the lab", proceed, { style: `${choice} background: #fff; color: #0b5cad` }),
  );
  if (!document.body) await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  document.body.prepend(warning);
};
