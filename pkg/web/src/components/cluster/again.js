// The bar that offers to repeat the moves that the reader made before the cell ran again.

import { button, html, set, setText } from "../../dom.js";
import { keepMoves, repeatMoves } from "./repeat.js";

/** @import { Player } from "./player.js" */
/** @import { Session } from "./session.js" */
/** @import { Part } from "./types.js" */

/** @type {(n: number) => string} */
const count = (n) => (n === 1 ? "your move" : `your ${n} moves`);

/** @implements {Part} */
export class Again {
  status = html("span", { role: "status" });
  offer = button("", () => this.repeat(), { "data-tone": "accent" });
  element = html("div", { class: "fc-buttons fc-again" }, this.offer, this.status);
  /** @type {unknown} the moves that the program's memory has been given */ remembered;
  /** @type {unknown} the branch that the status is about */ repeated;

  /** @param {Player} player @param {Session} session */
  constructor(player, session) {
    this.player = player;
    this.session = session;
    this.earlier = session.host?.memory?.kept;
    setText(this.offer, `Repeat ${count(this.earlier?.moves.length ?? 0)}`);
    setText(this.status, "The cell has run again. See what the same moves do now.");
  }

  repeat() {
    const { player, session, earlier } = this;
    if (!earlier) return;
    this.earlier = undefined;
    session.enqueue(async (host) => {
      const { moves, skipped } = await repeatMoves(host, earlier.moves).catch((error) => {
        this.earlier = earlier;
        throw error;
      });
      const time = Math.max(earlier.time, moves.at(-1)?.at ?? 0);
      await session.load(host, moves, time);
      player.play(false);
      this.remembered = moves; // the skipped ones may fit again after the next edit
      session.branches.push((this.repeated = session.branch = { moves, name: "your earlier moves", time, seen: time }));
      if (moves.length === 0) session.branch = this.repeated = (session.branches.pop(), session.branches[0]);
      setText(
        this.status,
        skipped.length === 0
          ? `This is the run with ${count(moves.length)}, at the moment that you had reached.`
          : `The new run has no message, timer or process for ${skipped.length} of your moves: ${skipped.slice(0, 3).join("; ")}${skipped.length > 3 ? "; …" : "."}${moves.length > 0 ? " Everything else has been repeated." : ""}`,
      );
    });
  }

  update() {
    const { player, session } = this,
      { branch, host, busy } = session,
      memory = host?.memory;
    if (memory && !busy && branch.moves.length > 0) {
      if (branch.moves !== this.remembered) {
        memory.kept = { moves: keepMoves(player.run, branch.moves), time: 0 };
        this.earlier = this.repeated = undefined;
      }
      this.remembered = branch.moves;
      if (memory.kept) memory.kept.time = player.time;
    }
    if (!player.stale) return;
    set(this.offer, { hidden: !this.earlier });
    set(this.element, { hidden: !this.earlier && branch !== this.repeated });
  }
}
