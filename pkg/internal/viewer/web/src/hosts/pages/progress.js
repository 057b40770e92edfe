// Shows how far the reader has come in a lesson.

import { betsText, isLessonDone, openBets } from "../../components/home/lessons.js";
import { goalPrefix, listEarlierBets } from "../../components/scene/earlier.js";
import { button, html, set, setText } from "../../dom.js";
import { plural } from "../../plural.js";
import { onProgress } from "../changes.js";
import { betsOn } from "../site/record.js";

export const keptProgress = betsOn(location.pathname.replace(/^.*\//, ""));

/**
 * Says at the end of the page whether the lesson is done, and otherwise leads to its first open bet.
 * @param {Map<string, Element | null>} places has the outputs that ask each question
 */
export const showBetsPlaced = (places) => {
  const bets = JSON.parse(document.getElementById("bets")?.textContent ?? "[]");
  if (bets.length === 0) return;
  const lesson = () => ({ path: "", title: "", bets, record: keptProgress.all() });
  const goToOpenBet = () => {
    const place = places.get(openBets(lesson())[0]?.question);
    place?.scrollIntoView();
    /** @type {HTMLElement | null | undefined} */ (place?.querySelector('[role="group"]'))?.focus({
      preventScroll: true,
    });
  };
  const text = html("span"),
    line = html("p", { class: "placed text" }, text),
    offer = button("Go to the first open bet", goToOpenBet, { class: "button" });
  const update = () => {
    const isDone = isLessonDone(lesson());
    setText(text, isDone ? "✓ You have placed all bets." : `You have placed ${betsText(lesson())}. `);
    if (isDone) offer.remove();
    else if (!offer.isConnected) line.append(offer);
  };
  document.querySelector(".neighbours")?.before(line);
  onProgress(update);
  update();
};

/**
 * Lists, at the end of the page, the stored bets on other questions than these.
 * @param {string[]} asked
 */
export const showEarlierBets = (asked) => {
  const isEarlier = (/** @type {string} */ question) => !asked.includes(question) && !question.startsWith(goalPrefix),
    list = listEarlierBets(Object.entries(keptProgress.all()).filter(([question]) => isEarlier(question)));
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
      bets = count(".faultline-scene[data-won]"),
      won = count('.faultline-scene[data-won="true"]'),
      guessed = bets > 0 ? `, guessed ${won} of ${plural(bets, "result")} right,` : "",
      goals = `${count(".fs-goals [data-reached]")} of ${count(".fs-goals li")} goals`;
    setText(score, `You have played ${played} of ${scenes.length} scenes${guessed} and reached ${goals}.`);
  };
  let pending = 0;
  addEventListener("faultline-progress", () => {
    clearTimeout(pending);
    pending = window.setTimeout(update, 100);
  });
  update();
};
