// Lets a reader send the design of the tour's last scene to a friend, as a link to this page.

import { button, html, set, setText } from "../../dom.js";
import { isAborted, messageOf } from "../../errors.js";
import { damageOf, designIn, fragmentOf } from "./design.js";
import { store, storedUnder } from "./progress.js";

/** @import { Scorecard } from "../../components/scorecard/scorecard.js" */

const designKey = `faultline-design ${location.pathname}`;

/**
 * Adds the button that copies the link, and opens the design in the page's address, or else the
 * one that the reader chose last. Call it when the scenes have been made.
 */
export const shareDesigns = () => {
  /** @type {Scorecard | undefined} */
  const card = /** @type {any} */ (document.querySelector(".fs-scorecard"))?.scorecard;
  if (!card) return;
  const initial = card.design,
    status = html("span", { role: "status" }),
    field = html("input", { type: "text", readonly: true, hidden: true, "aria-label": "The link to your design" });

  /** @type {(text: string, isDamaged?: boolean) => void} */
  const say = (text, isDamaged = false) => {
    setText(status, text);
    set(status, { "data-damaged": isDamaged });
    field.hidden = true;
  };

  let isOwn = false; // a friend's design does not replace the reader's until they change it

  const copy = async () => {
    field.value = new URL(fragmentOf(card.design), location.href).href;
    try {
      await navigator.clipboard.writeText(field.value);
      say("Copied. Your friend will see the same scorecard.");
    } catch {
      say("The browser does not let this page copy. Copy the link yourself:");
      field.hidden = false;
      field.focus();
      field.select();
    }
  };

  const open = async () => {
    const fragment = location.hash,
      linked = designIn(fragment);
    if (!linked) return;
    isOwn = false;
    card.element.scrollIntoView({ behavior: "instant" });
    card.element.focus({ preventScroll: true });
    say("Running the design from your link…");
    try {
      await card.choose(linked);
      if (location.hash !== fragment) return; // the reader has moved on
      const damage = damageOf(linked, card.design);
      if (damage) await card.choose(initial);
      if (damage) say(`This link is damaged: ${damage}. Ask for it again. The card shows the default design.`, true);
      else say("This is the design from your link.");
    } catch (error) {
      if (!isAborted(error)) say(`The design in this link could not be run. ${messageOf(error)}`, true);
    }
  };

  const restore = async () => {
    const kept = designIn(new Map(storedUnder(designKey)).get("") ?? "");
    if (!kept || fragmentOf(kept) === fragmentOf(initial)) return;
    say("Running the design that you chose last…");
    try {
      await card.choose(kept);
      say("");
    } catch (error) {
      if (!isAborted(error)) say(`Your last design could not be run. ${messageOf(error)}`, true);
    }
  };

  card.element.addEventListener("faultline-progress", () => isOwn && store(designKey, fragmentOf(card.design)));
  card.tools.append(html("div", { class: "fs-answers" }, button("Copy a link to this design", copy)), status, field);
  // After a change, neither the message nor the page's address describes the card.
  card.element.addEventListener("change", () => {
    isOwn = true;
    say("");
    if (designIn(location.hash)) history.replaceState(null, "", location.pathname + location.search);
  });
  addEventListener("hashchange", open);
  if (designIn(location.hash)) open();
  else restore();
};
