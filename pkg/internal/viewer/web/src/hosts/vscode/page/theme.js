// Gives a web view of VS Code our styles, in the colours of its theme.

import { html, set } from "../../../dom.js";

/**
 * Resolves when the style sheet has loaded, so that components can measure themselves.
 * @param {URL} sheet
 */
export const applyStyles = (sheet) => {
  const { body, head } = document;
  const follow = () =>
    set(body, { "data-jp-theme-light": String(body.matches(".vscode-light, .vscode-high-contrast-light")) });
  new MutationObserver(follow).observe(body, { attributeFilter: ["class"] });
  follow();
  return new Promise((done) =>
    head.append(html("link", { rel: "stylesheet", href: sheet.href, onload: done, onerror: done })),
  );
};
