// What is beside the stage: the author's picture, and the tabs.

import { Network, Save } from "./actions.js";
import { button, html, set } from "../../dom.js";
import { showPicture } from "../picture/picture.js";
import { Inspector } from "./inspector.js";
import { Events, Messages } from "./lists.js";

/** @import { Player } from "./player.js" */
/** @import { Session } from "./session.js" */
/** @import { Part, Selection } from "./types.js" */

/** @implements {Part} */
export class Picture {
  element = html("div", { class: "fc-picture" });
  /** @type {string | undefined} */ shown;

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
  }

  update() {
    if (!this.player.stale) return;
    const { pictures } = this.player.run.recording,
      picture = pictures && this.session.picture();
    set(this.element, { hidden: !pictures, "data-outdated": !picture });
    const content = picture && (picture.svg ?? picture.error ?? "");
    if (content === undefined || content === this.shown) return;
    this.shown = content;
    if (picture?.svg) showPicture(this.element, picture.svg);
    else this.element.replaceChildren(html("p", { class: "fc-hint" }, content || "There is nothing to draw yet."));
  }
}

/** @implements {Part} */
export class Tabs {
  bar = html("div", { class: "fc-tabs", role: "tablist", "aria-label": "Details" });
  panel = html("div", { class: "fc-panel", role: "tabpanel", tabindex: 0 });
  element = html("div", { class: "fc-details" }, this.bar, this.panel);
  /** The open tab. It is empty while the panel is folded, which leaves its room to the picture or the diagram. */
  current = "";
  /** @type {Selection | undefined} */ selection;

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    /** @type {Record<string, Part>} */
    this.parts = {
      State: new Inspector(player),
      Messages: new Messages(player, session),
      Events: new Events(player),
      ...(session.controls && { Network: new Network(player, session), Save: new Save(player, session) }),
    };
    const names = Object.keys(this.parts);
    const { failure, traced, story, pictures } = player.run.recording;
    this.bar.append(
      ...names.map((name) => button(name, () => this.open(name === this.current ? "" : name), { role: "tab" })),
    );
    // After a click with the mouse, the arrow keys go on stepping through the run instead of through the tabs.
    this.bar.addEventListener("click", ({ detail }) => detail > 0 && this.panel.focus({ preventScroll: true }));
    this.bar.addEventListener("keydown", (event) => {
      const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!by) return;
      event.preventDefault();
      event.stopPropagation();
      const next = (Math.max(names.indexOf(this.current), 0) + by + names.length) % names.length;
      this.open(names[next]);
      /** @type {HTMLElement} */ (this.bar.children[next]).focus();
    });
    const showsState = failure && !(story && pictures); // beside a story, there is room for only one of them
    this.show(traced ? "Events" : showsState ? "State" : "");
  }

  /** @param {string} name */
  open(name) {
    if (name !== this.current) this.show(name);
  }

  /** @param {string} name */
  show(name) {
    this.current = name;
    for (const tab of this.bar.children)
      set(tab, {
        "aria-selected": String(tab.textContent === name),
        tabindex: tab.textContent === (name || "State") ? 0 : -1,
      });
    set(this.panel, { "aria-label": name, hidden: !name });
    this.panel.replaceChildren(...(name ? [this.parts[name].element] : []));
    this.panel.scrollTop = 0;
    this.player.refresh();
  }

  update() {
    const { selection, run } = this.player;
    if (selection !== this.selection && selection) {
      if ("message" in selection) this.open("Messages");
      else if ("process" in selection && this.current !== "Events" && (this.current || !run.recording.pictures))
        this.open("State");
    }
    this.selection = selection;
    this.parts[this.current]?.update();
  }
}
