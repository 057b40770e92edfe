// Lets a reader send the design of the tour's last scene to a friend, as a link to this page.

import { button, html, set, setText } from "../../dom.js";
import { isAborted, messageOf } from "../../errors.js";
import { damageOf, designIn, fragmentOf, laterChoices } from "./design.js";
import { store, storedUnder } from "../site/record.js";

/** @import { Scorecard } from "../../components/scorecard/scorecard.js" */

const designKey = `faultline-design ${location.pathname}`;

/** Returns what somebody who arrives by a link needs to know. */
const makeInvitation = () =>
  html(
    "p",
    { class: "fs-invitation" },
    html("b", {}, "Somebody has designed a blockchain for Bob's bike shop. "),
    "Alice wants a bike without paying, and this card shows how often her tricks work. It is the last scene of a tour. ",
    html("a", { href: location.pathname }, "Play it from the start"),
    ".",
  );

/**
 * Adds the button that copies the link, and opens the design in the page's address, or else the
 * one that the reader chose last. Call it when the scenes have been made.
 */
export const shareDesigns = () => {
  /** @type {Scorecard | undefined} */
  const card = /** @type {any} */ (document.querySelector(".fs-scorecard"))?.scorecard;
  if (!card) return;
  const initial = card.design,
    invitation = makeInvitation(),
    status = html("span", { role: "status" }),
    field = html("input", { type: "text", readonly: true, hidden: true, "aria-label": "The link to your design" });

  /** @type {(text: string, isDamaged?: boolean) => void} */
  const say = (text, isDamaged = false) => {
    setText(status, text);
    set(status, { "data-damaged": isDamaged });
    field.hidden = true;
  };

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
    card.element.prepend(invitation);
    card.element.scrollIntoView({ behavior: "instant" });
    card.element.focus({ preventScroll: true });
    say("Running the design from your link…");
    try {
      await card.choose({ ...laterChoices, ...linked }, true);
      if (location.hash !== fragment) return; // the reader has moved on
      const damage = damageOf(linked, card.design);
      if (damage) await card.choose(initial, true);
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
      await card.choose(kept, false);
      say("");
    } catch (error) {
      if (!isAborted(error)) say(`Your last design could not be run. ${messageOf(error)}`, true);
    }
  };

  card.tools.append(html("div", { class: "fs-answers" }, button("Copy a link to this design", copy)), status, field);
  // After a change, neither the message nor the page's address describes the card.
  card.element.addEventListener("change", () => {
    store(designKey, fragmentOf(card.wanted)); // a friend's design replaces the reader's only now
    say("");
    if (designIn(location.hash)) history.replaceState(null, "", location.pathname + location.search);
  });
  addEventListener("hashchange", open);
  if (designIn(location.hash)) open();
  else restore();
};
