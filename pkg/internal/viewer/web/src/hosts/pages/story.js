// Follows the reader through the tour's story. It holds back the texts that would give a result
// away, collects Bob's rules on a card, and offers the place at which the reader has stopped.
// The IDs of the cells say what they are; docs/teach/site.md lists them.

import { button, html, set, setText } from "../../dom.js";
import { keepPlace } from "./place.js";
import { store, storedUnder } from "../site/record.js";

const ruleLabel = /^Bob['’]s rule:\s*/;

/** @param {Element} area holds the outputs of a cell */
const isPlayed = (area) => Boolean(area.querySelector(".faultline-scene[data-played]"));

/** @type {(a: Element, b: Element) => boolean} */
const precedes = (a, b) => Boolean(a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING);

/** @type {(selector: string, element: Element) => Element | undefined} */
const lastBefore = (selector, element) =>
  [...document.querySelectorAll(selector)].findLast((other) => precedes(other, element));

/** Returns the outputs of the cells that have a scene. */
const sceneAreas = () =>
  [...document.querySelectorAll(".faultline-outputs")].filter((area) => area.querySelector(".faultline-scene"));

/**
 * Hides a text until the scene before it has been played, or the reader asks for it.
 * @param {HTMLElement} text
 * @param {Element} area
 */
const veil = (text, area) => {
  const lift = () => {
    set(text, { "data-veiled": false, tabindex: -1 });
    text.focus({ preventScroll: true }); // the button is now hidden
  };
  const what = text.id.endsWith("-end") ? "The story continues" : "The takeaway appears";
  for (const child of text.children) child.classList.add("behind-veil");
  text.prepend(
    html("p", { class: "veil" }, `${what} when you have played the scene above. `, button("Show it now", lift)),
  );
  set(text, { "data-veiled": true });
  return () => isPlayed(area) && set(text, { "data-veiled": false });
};

/** @typedef {{rule: string, quote: Element, text: HTMLElement, area: Element}} Rule */

const readKey = `faultline-rule ${location.pathname} `;

/**
 * Returns a function that tells whether the reader has played a rule's scene, and has then scrolled
 * to the rule or past it. Any sooner, the card would give away the scene's goals.
 * @returns {(rule: Rule) => boolean}
 */
const followReading = () => {
  const read = new Set(storedUnder(readKey).map(([id]) => id));
  return ({ quote, text, area }) => {
    if (!isPlayed(area)) return false;
    if (!read.has(text.id) && quote.getBoundingClientRect().bottom <= innerHeight) {
      read.add(text.id);
      store(readKey + text.id, "read");
    }
    return read.has(text.id);
  };
};

/** @param {Element} card */
const coversAScene = (card) => {
  const bar = card.getBoundingClientRect();
  return [...document.querySelectorAll(".faultline-scene")].some((scene) => {
    const { top, bottom } = scene.getBoundingClientRect();
    return top < bar.bottom && bottom > bar.top;
  });
};

/**
 * Makes the card, and returns the function that updates it. On a wide screen it stands below the
 * table of contents. Otherwise it is a bar above the text that shows the latest rule, and makes way
 * for a scene.
 * @param {Rule[]} rules
 */
const showCard = (rules) => {
  const title = html("b"),
    latest = html("span"),
    items = rules.map(({ rule, text }) => html("li", {}, html("a", { href: `#${text.id}` }, rule))),
    list = html("ol", {}, ...items),
    card = html("details", { class: "rules", hidden: true }, html("summary", {}, title, " ", latest), list),
    wide = matchMedia("(width >= 1100px)");
  const place = () => {
    card.open = wide.matches;
    if (wide.matches) document.querySelector(".lesson > aside")?.append(card);
    else document.querySelector("main")?.prepend(card);
  };
  place();
  wide.addEventListener("change", place);
  list.addEventListener("click", () => set(card, { open: wide.matches }));
  const isLearned = followReading();
  return () => {
    set(card, { "data-covering": !wide.matches && coversAScene(card) });
    const learned = rules.filter(isLearned),
      heading = `Bob's rules (${learned.length})`;
    if (title.textContent === heading) return;
    rules.forEach((rule, i) => set(items[i], { hidden: !learned.includes(rule) }));
    set(card, { hidden: learned.length === 0 });
    setText(title, heading);
    setText(latest, learned.at(-1)?.rule ?? "");
    list.scrollTop = list.scrollHeight;
  };
};

/** Puts a link to the first scene that has not been played below the title, once the reader has begun. */
const offerToResume = () => {
  const areas = sceneAreas(),
    next = areas.some(isPlayed) && areas.find((area) => !isPlayed(area)),
    heading = next && lastBefore("main :is(h2, h3)", next);
  if (!heading) return;
  const link = html("a", { class: "button primary", href: `#${heading.id}` }, `Continue: ${heading.textContent}`);
  document.querySelector("main h1")?.after(html("p", { class: "resume" }, link));
};

/**
 * Starts to follow the story. Call it before the page is first drawn.
 * @param {Promise<unknown>} shown resolves when all scenes have been made
 */
export const followStory = (shown) => {
  const texts = /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('main > .text:is([id$="-end"], [id^="cell-takeaway-"])')
  );
  /** @type {(() => unknown)[]} */
  const updates = [];
  const rules = [];
  for (const text of texts) {
    const area = sceneAreas().findLast((other) => precedes(other, text));
    if (!area) continue;
    updates.push(veil(text, area));
    for (const quote of text.querySelectorAll("blockquote")) {
      const words = quote.textContent.trim();
      if (ruleLabel.test(words)) rules.push({ rule: words.replace(ruleLabel, ""), quote, text, area });
    }
  }
  const updateCard = showCard(rules);
  updates.push(updateCard);
  const update = () => updates.forEach((step) => step());
  shown.then(() => {
    update();
    offerToResume();
    addEventListener("faultline-progress", update);
    addEventListener("scroll", updateCard);
    keepPlace();
  });
};
