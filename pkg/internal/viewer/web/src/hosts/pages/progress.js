// Keeps a page's bets and goals in the browser, and shows how far the reader has come.

import { goalPrefix, listEarlierBets } from "../../components/scene/earlier.js";
import { html, set, setText } from "../../dom.js";
import { plural } from "../../plural.js";

/** @import { Cell } from "../../host.js" */

/** @type {Map<string, unknown>} what could not be stored */
const unsaved = new Map();

/** @param {string} question */
const keyOf = (question, page = location.pathname) => `faultline-scene ${page} ${question}`;

/** @type {(page: string) => Cell["progress"]} Returns the bets and goals of the page with this path. */
export const progressOf = (page) => ({
  get(question) {
    try {
      return unsaved.get(question) ?? JSON.parse(localStorage.getItem(keyOf(question, page)) ?? "null");
    } catch {
      return undefined;
    }
  },
  set(question, value) {
    try {
      localStorage.setItem(keyOf(question, page), JSON.stringify(value));
    } catch {
      unsaved.set(question, value); // it then lasts as long as the page
    }
  },
});

export const keptProgress = progressOf(location.pathname);

/** Stores a text if the browser allows it. @type {(key: string, text: string) => void} */
export const store = (key, text) => {
  try {
    localStorage.setItem(key, text);
  } catch {
    // Storage is turned off or full. The page works without it.
  }
};

/**
 * Returns what the browser has stored under keys that begin with a prefix, by the rest of the key.
 * @type {(prefix: string) => [string, string][]}
 */
export const storedUnder = (prefix) => {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .sort()
      .map((key) => [key.slice(prefix.length), localStorage.getItem(key) ?? ""]);
  } catch {
    return []; // storage is turned off
  }
};

/** @param {string} page */
export const hasBetsOn = (page) => storedUnder(keyOf("", page)).length > 0;

/**
 * Lists, at the end of the page, the stored bets on other questions than these.
 * @param {string[]} asked
 */
export const showEarlierBets = (asked) => {
  const questions = storedUnder(keyOf(""))
      .map(([question]) => question)
      .filter((question) => !asked.includes(question) && !question.startsWith(goalPrefix)),
    list = listEarlierBets(questions.map((question) => [question, keptProgress.get(question)]));
  if (list) document.querySelector(".neighbours")?.before(html("div", { class: "text" }, list));
};

/** @type {(selector: string) => number} */
const count = (selector) => document.querySelectorAll(selector).length;

/** @type {(links: HTMLAnchorElement[], scenes: Element[]) => void} */
const markContents = (links, scenes) => {
  const headings = links.map(({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1))));
  const partOf = (/** @type {Element} */ scene) =>
    headings.findLastIndex(
      (heading) => heading && heading.compareDocumentPosition(scene) & Node.DOCUMENT_POSITION_FOLLOWING,
    );
  links.forEach((link, i) => {
    const own = scenes.filter((scene) => partOf(scene) === i),
      played = own.filter((scene) => scene.matches("[data-judged]:not([data-untouched])")).length;
    set(link, { "data-progress": played > 0 && (played === own.length ? "✓" : `${played}/${own.length}`) });
  });
};

/**
 * Marks the parts in the table of contents, and puts the reader's score at the end of the page.
 * It counts only scenes, so it is for a tour without plain bets.
 * @param {HTMLAnchorElement[]} links those of the table of contents
 */
export const showProgress = (links) => {
  const score = html("p", { class: "score text" });
  if (count(".faultline-scene") < 2 || count(".lesson:not(.tour), .faultline-bet") > 0) return;
  document.querySelector(".neighbours")?.before(score);
  const update = () => {
    const scenes = [...document.querySelectorAll(".faultline-scene")]; // Bet again replaces a scene
    markContents(links, scenes);
    const played = count(".faultline-scene[data-judged]:not([data-untouched])"),
      bets = count(".faultline-scene[data-won]");
    setText(
      score,
      `You have played ${played} of ${scenes.length} scenes, won ${count('.faultline-scene[data-won="true"]')} of your ${plural(bets, "bet")}, and reached ${count(".fs-goals [data-reached]")} of ${count(".fs-goals li")} goals.`,
    );
  };
  let pending = 0;
  addEventListener("faultline-progress", () => {
    clearTimeout(pending);
    pending = window.setTimeout(update, 100);
  });
  update();
};
