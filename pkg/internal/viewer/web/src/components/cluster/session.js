// The conversation with the cell's program: the reader's moves, the branches that they
// form, and the author's pictures. Go runs every list of moves from the start.

import { History, Run, inFlight } from "./run.js";

/** @import { Player } from "./player.js" */
/** @import { Answer, Flight, Program, Intent, Move, MoveMessage, Pictures, Question } from "./types.js" */

/**
 * @typedef {object} Branch
 * @property {Move[]} moves
 * @property {string} name what its latest move was
 * @property {number} time where the reader has left it
 * @property {number} seen the latest time that the reader has seen in it
 */

/** @type {(host: Program, question: Question) => Promise<Answer>} Asks, and asks again if another output's question has replaced this one. */
export const ask = async (host, question) => {
  for (let attempt = 1; ; attempt++) {
    try {
      const answer = await host.ask(question);
      if (answer.error) throw new Error(answer.error);
      return answer;
    } catch (error) {
      if (!(error instanceof Error) || error.name !== "AbortError" || attempt === 3) throw error;
    }
  }
};

/** @type {(run: Run, flight: Flight) => MoveMessage} Describes a message as a move needs it. */
export const moveMessage = (run, { from, to, n, copy, sent }) => {
  const copies = run.flights.filter((f) => f.n === n && f.from === from && f.to === to).sort((a, b) => a.copy - b.copy);
  return {
    name: { From: from, To: to, N: n },
    copy,
    sent,
    delays: copies.map((f) => (f.due < 0 || f.fate === "dropped" ? -1 : f.due - f.sent)),
  };
};

/** @type {(player: Pick<Player, "run" | "frame" | "time">, kind: string, flight: Flight) => Intent} */
export const messageIntent = ({ run, frame, time }, kind, flight) => {
  const intent = { kind, messages: [moveMessage(run, flight)] };
  if (kind === "duplicate")
    return { ...intent, after: Math.max(flight.due - time, 0) + Math.ceil((run.recording.controls?.delay ?? 0) / 2) };
  if (kind !== "drop") return intent;
  const behind = run.flights.filter(
    (f) => f.from === flight.from && f.to === flight.to && f.n > flight.n && f.due >= 0 && inFlight(f, frame),
  );
  return { ...intent, behind: behind.map((f) => moveMessage(run, f)) };
};

export class Session {
  /** @type {Branch[]} */ branches = [{ moves: [], name: "no moves", time: 0, seen: 0 }];
  branch = this.branches[0];
  /** How many questions are waiting that will replace the run. */
  busy = 0;
  error = "";
  /** Is set when a change of a control has cost the reader some moves. */
  hasLostMoves = false;
  /** @type {{ pictures: Pictures, changes: History<number> }[]} */ batches = [];
  fetchingPictures = false;
  /** Questions are asked one after the other, because a new one would cancel the one before. */
  queue = Promise.resolve();
  /** @type {{intent: string, done: Promise<void>} | undefined} */ #latestMove;

  /** @param {Player} player @param {Program | undefined} host */
  constructor(player, host) {
    this.player = player;
    this.host = host;
    this.addPictures(player.run.recording.pictures);
  }

  get controls() {
    return this.host && this.player.run.recording.controls;
  }

  /** The moves that have been made by the player's current frame. */
  get movesSoFar() {
    return this.branch.moves.filter((_, i) => this.player.run.moveFrames[i] <= this.player.frame);
  }

  /** Runs a task after the earlier ones, and shows its error. @param {(host: Program) => Promise<void>} task @param {boolean} [background] */
  enqueue(task, background) {
    const { host, player } = this;
    if (!host) return this.queue;
    if (!background) {
      this.busy++;
      this.error = "";
      player.refresh();
    }
    this.queue = this.queue
      .then(() => task(this.host ?? host))
      .catch((error) => {
        this.error = error.message;
      })
      .then(() => {
        if (!background) this.busy--;
        player.refresh();
      });
    return this.queue;
  }

  /**
   * Replaces the run, and keeps the player at a time.
   * @param {Program} host
   * @param {Move[]} moves
   * @param {number} time
   * @param {boolean} [moved] asks for a shorter run, because the reader is waiting for the last move
   */
  async load(host, moves, time, moved) {
    const { player } = this,
      kinds = player.run.recording.kinds.map((kind) => kind.name);
    const { recording } = await ask(host, { moves, at: Math.max(time - 1, 0), kinds, moved });
    if (!recording) throw new Error("The cell's program has sent no recording. Run the cell again.");
    const run = new Run(recording, player.run.tones);
    this.batches = [];
    this.addPictures(recording.pictures);
    if (run.processes.length !== player.run.processes.length) [player.selection, player.inspected] = [undefined, 0];
    player.run = run;
    player.frame = run.frameAtTime(time);
    player.x = Math.max(run.xAt(time), run.frames[player.frame].x);
    player.stale = true;
  }

  /** Makes a move, unless the same one is still being made. Only a request can be made twice. @param {Intent} intent */
  move(intent) {
    const text = JSON.stringify(intent);
    if (this.#latestMove?.intent === text && intent.kind !== "request") return this.#latestMove.done;
    const done = this.#addMove(intent).then(() => {
      if (this.#latestMove?.done === done) this.#latestMove = undefined;
    });
    this.#latestMove = { intent: text, done };
    return done;
  }

  /** Adds a move at the player's position. In the past of a branch, it starts a new one. @param {Intent} intent */
  #addMove(intent) {
    return this.enqueue(async (host) => {
      const { player, branch } = this,
        { time, frame } = player,
        { frames } = player.run;
      // Only a step number can put a move between two events of the same time.
      const between = frames[frame + 1]?.t === time && intent.kind !== "deliver" && intent.kind !== "duplicate";
      const move = between ? { ...intent, at: time, step: frames[frame].step + 1 } : { ...intent, at: time + 1 };
      const moves = [...this.movesSoFar, move];
      const forks =
        branch === this.branches[0] ||
        moves.length <= branch.moves.length ||
        player.run.frameAtTime(branch.seen) > player.run.frameAtTime(time);
      await this.load(host, moves, move.at, true);
      const { run } = player,
        at = run.moveFrames[moves.length - 1] ?? player.frame;
      if (between) [player.frame, player.x] = [at, run.frames[at].x];
      if (forks) {
        branch.time = Math.max(branch.seen, time);
        this.branches.push((this.branch = { ...branch }));
      }
      Object.assign(this.branch, { moves, name: run.texts[run.frames[at].text].replace(/^You /, ""), seen: move.at });
      if (player.resumes) player.play(true);
      if (run.violations().some((violation) => violation >= at && violation <= player.frame)) player.play(false);
      else if (!player.playing) player.wait();
    });
  }

  /** Takes back the latest move of this branch. */
  undo() {
    return this.enqueue(async (host) => {
      const { branch, player } = this,
        last = branch.moves.at(-1),
        moves = branch.moves.slice(0, -1);
      if (!last) return;
      const time = last.step ? last.at : last.at - 1;
      await this.load(host, moves, time);
      player.wait();
      const same = this.branches.find(
        (b) => b.moves.length === moves.length && b.moves.every((m, i) => m === moves[i]),
      );
      if (same) [this.branches, this.branch] = [this.branches.filter((b) => b !== branch), same];
      else
        Object.assign(branch, {
          moves,
          seen: time,
          name: player.run.texts[player.run.frames[player.run.moveFrames[moves.length - 1]].text].replace(/^You /, ""),
        });
    });
  }

  /** @param {Branch} branch */
  switchTo(branch) {
    return this.enqueue(async (host) => {
      this.branch.time = this.player.time;
      await this.load(host, branch.moves, branch.time);
      this.branch = branch;
      this.player.wait();
    });
  }

  /** Records more of the run. */
  extend() {
    return this.enqueue((host) => this.load(host, this.branch.moves, this.player.time));
  }

  /**
   * Follows a change of the cell's controls. Moves on messages are given up, because
   * the new run has other messages.
   * @param {Program} host
   */
  reload(host) {
    this.host = host;
    return this.enqueue(async () => {
      let moves = this.branch.moves.filter((m) => !m.messages).map((m) => ({ ...m, step: undefined }));
      try {
        await this.load(host, moves, this.player.time);
      } catch (error) {
        if (moves.length === 0) throw error;
        await this.load(host, (moves = []), this.player.time); // a move may name a process that is gone
      }
      this.hasLostMoves = moves.length < this.branch.moves.length;
      const { time } = this.player,
        original = { moves: [], name: "no moves", time, seen: time };
      this.branches =
        moves.length > 0 ? [original, { moves, name: "your earlier moves", time, seen: time }] : [original];
      this.branch = this.branches[this.branches.length - 1];
    });
  }

  /** Passes the run up to the player's position, as a file and as a test, to a function. @param {(answer: Answer) => void} use */
  save(use) {
    return this.enqueue(async (host) =>
      use(await ask(host, { want: "save", moves: this.movesSoFar, until: Math.max(this.player.time, 1) })),
    );
  }

  /** @param {Pictures | undefined} pictures */
  addPictures(pictures) {
    if (!pictures) return;
    const changes = new History();
    for (const [frame, index] of pictures.changes ?? []) changes.add(frame, index);
    this.batches = [{ pictures, changes }, ...this.batches.slice(0, 20)];
  }

  /** Returns the author's picture of the current frame, or undefined while it is being fetched. @returns {{ svg?: string, error?: string } | undefined} */
  picture() {
    const { frame, run } = this.player;
    const batch = this.batches.find(({ pictures }) => pictures.from <= frame && frame < pictures.to);
    if (batch)
      return {
        svg: batch.pictures.svgs?.[batch.changes.at(frame) ?? batch.changes.values[0]],
        error: batch.pictures.error,
      };
    if (this.host && !this.fetchingPictures && !this.busy && !this.error) {
      this.fetchingPictures = true;
      this.enqueue(async (host) => {
        try {
          const from = Math.max(frame - 3, 0);
          const { pictures } = await ask(host, {
            want: "pictures",
            moves: this.branch.moves,
            until: Math.max(run.recording.end, 1),
            frame: from,
          });
          if (run === this.player.run)
            this.addPictures({
              changes: null,
              svgs: null,
              ...pictures,
              from,
              to: Math.max(pictures?.to ?? 0, frame + 1),
            });
        } finally {
          this.fetchingPictures = false;
        }
      }, true);
    }
    return undefined;
  }
}
