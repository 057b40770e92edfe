// The bar that offers to repeat the moves that the reader made before the cell ran again.

import { button, html, set, setText } from "../../dom.js";
import { keepMoves, repeatMoves } from "./repeat.js";
import { shorten } from "./units.js";

/** @import { Player } from "./player.js" */
/** @import { Branch, Session } from "./session.js" */
/** @import { Move, Part, Program } from "./types.js" */

/** @type {(n: number) => string} */
const count = (n) => (n === 1 ? "your move" : `your ${n} moves`);

/** @type {(then: Record<string, string>, now: Record<string, string>) => string} Names the controls that have other values now. */
const changedControls = (then, now) =>
  Object.keys(then)
    .filter((label) => Object.hasOwn(now, label) && now[label] !== then[label])
    .map(
      (label) =>
        ` You made them with “${label}” at ${shorten(then[label], 40)}, and it is now ${shorten(now[label], 40)}.`,
    )
    .join("");

/** @implements {Part} */
export class Again {
  status = html("span", { role: "status" });
  offer = button("", () => this.repeat(), { "data-tone": "accent" });
  element = html("div", { class: "fc-buttons fc-again" }, this.offer, this.status);
  reason = "The cell has run again. See what the same moves do now.";
  /** @type {Move[] | undefined} the moves of the branch that the program's memory is about */ remembered;
  /** @type {Branch | undefined} the branch that has the repeated moves */ repeated;

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
    /** The moves that are on offer. */
    this.earlier = session.host?.memory?.kept;
  }

  repeat() {
    const { player, session, earlier } = this;
    if (!earlier || session.busy) return;
    /** @type {HTMLElement | null} */ (this.element.closest("[tabindex]"))?.focus({ preventScroll: true }); // the button is about to disappear
    session.enqueue(async (host) => {
      const { moves, skipped } = await repeatMoves(host, earlier.moves),
        time = Math.max(earlier.time, moves.at(-1)?.at ?? 0);
      await session.load(host, moves, time);
      player.play(false);
      player.wait();
      if (moves.length > 0) session.branches.push({ moves, name: "your earlier moves", time, seen: time });
      this.repeated = session.branch = session.branches[moves.length > 0 ? session.branches.length - 1 : 0];
      this.remembered = moves; // the memory keeps the skipped ones, which may fit again after the next edit
      this.earlier = undefined;
      const outcome =
        skipped.length === 0
          ? `This is the run with ${count(moves.length)}, at the moment that you had reached.`
          : `The new run has no message, timer or process for ${skipped.length} of your moves: ${shorten(skipped.join("; "), 600)}.${moves.length > 0 ? " Everything else has been repeated." : ""}`;
      setText(this.status, outcome + changedControls(earlier.values, host.values?.() ?? {}));
    });
  }

  /** Keeps the moves of the current branch for the next execution of the cell. @param {Program} host */
  remember({ memory, values }) {
    const { player, session } = this,
      { moves } = session.branch;
    if (!memory) return;
    if (session.hasLostMoves) {
      [session.hasLostMoves, this.earlier, this.remembered] = [false, memory.kept, moves];
      this.reason = "A control has changed the run, so some of your moves have been left out.";
    } else if (moves.length > 0 && moves !== this.remembered) {
      memory.kept = { moves: keepMoves(player.run, moves), time: 0, values: values?.() ?? {} };
      [this.earlier, this.repeated, this.remembered] = [undefined, undefined, moves];
    }
    if (memory.kept && moves.length > 0 && !this.earlier) memory.kept.time = player.time;
  }

  update() {
    const { branch, host, busy } = this.session;
    if (host && !busy) this.remember(host);
    if (!this.player.stale) return;
    const { earlier } = this;
    if (earlier) {
      setText(this.offer, `Repeat ${count(earlier.moves.length)}`);
      setText(this.status, this.reason + changedControls(earlier.values, host?.values?.() ?? {}));
    }
    set(this.offer, { hidden: !earlier });
    set(this.element, { hidden: !earlier && branch !== this.repeated });
  }
}
