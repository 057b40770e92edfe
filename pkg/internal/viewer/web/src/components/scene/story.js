// The script of a run, indexed so that the stage can be looked up at any moment.

import { History } from "../cluster/run.js";

/** @import { Run } from "../cluster/run.js" */
/** @import { Actor, Chain, Script } from "./types.js" */

export class Story {
  /** @type {History<Actor>[]} */ cast = [];
  /** @type {History<Chain[]>} */ chains = new History();
  /** @type {History<string[]>} the labels of the requests that are offered; without an entry, all are */
  requests = new History();
  /** @type {{x: number, text: string}[]} in order; x is a position on the run's axis */ captions = [];

  /** @type {History<number>} how many actors there are */ #size = new History();

  /** @param {Run} run */
  constructor(run) {
    const { beats, outcome, waits = false } = /** @type {Script} */ (run.recording.scene);
    this.run = run;
    this.outcome = outcome;
    /** Whether the run has ended only until the reader's next move. */
    this.waits = waits;
    this.changes = beats.map(({ f }) => run.frames[f].x);
    this.#narrateFaults();
    for (const { f, caption, cast = {}, actors, chains, requests } of beats) {
      for (const [id, actor] of Object.entries(cast))
        if (Number(id) < 100) (this.cast[Number(id)] ??= new History()).add(f, actor);
      if (actors !== undefined) this.#size.add(f, actors);
      if (chains) this.chains.add(f, chains);
      if (requests) this.requests.add(f, requests);
      if (caption) this.captions.push({ x: run.frames[f].x, text: caption });
    }
    /** The situation that the reader bets on: everything has started, and no time has passed. */
    this.opening = run.frameAtTime(0);
    const start = run.frames[this.opening].x;
    // Of captions that would replace each other at once, the last one stays.
    this.captions = this.captions
      .map(({ x, text }) => ({ x: Math.max(x, start), text }))
      .sort((a, b) => a.x - b.x)
      .filter(({ x }, i, all) => !(all[i + 1]?.x - x < 0.02));
  }

  #narrateFaults() {
    const { run, captions } = this;
    let cutLinks = 0;
    for (const { x, t, states = [], cuts } of run.frames) {
      for (const { p, life } of t > 0 ? states : [])
        captions.push({
          x,
          text: `${run.name(p)} ${{ down: "crashes", paused: "pauses" }[life ?? ""] ?? "runs again"}.`.replace(
            /^./,
            (c) => c.toUpperCase(),
          ),
        });
      if (!cuts || cuts.length === cutLinks) continue; // any change of the links lists the cuts again
      if (t > 0)
        captions.push({ x, text: cuts.length > cutLinks ? "The network splits." : "The network is repaired." });
      cutLinks = cuts.length;
    }
    const lost = run.flights.filter(({ fate }) => fate === "lost" || fate === "dropped");
    for (const { x1, fate, text } of lost.length <= 12 ? lost : []) {
      // A label such as $ cannot be read as a word.
      const what = /[\p{L}\p{N}]/u.test(run.texts[text]) ? `“${run.texts[text]}”` : undefined;
      captions.push({
        x: x1,
        text: fate === "dropped" ? `You caught ${what ?? "a message"}.` : `${what ?? "A message"} never arrives.`,
      });
    }
  }

  /** @param {number} frame @returns {Actor[]} */
  castAt(frame) {
    return this.cast
      .slice(0, this.#size.at(frame) ?? this.#size.values[0])
      .map((history) => history.at(frame) ?? history.values[0]);
  }

  /** Returns how often the stage changes from a position on. @param {number} x */
  changesAfter(x) {
    return this.changes.filter((at) => at >= x).length;
  }

  /** Returns the index of the caption at a position, or -1. @param {number} x */
  captionAt(x) {
    return this.captions.findLastIndex((caption) => caption.x <= x);
  }
}
