// Repeats the reader's moves after the code has changed. The new code may send other messages,
// so a move on a message is made again only if the new run has such a message in flight.

import { Run, inFlight } from "./run.js";
import { ask, messageIntent, moveMessage } from "./session.js";

/** @import { Flight, Move, Program } from "./types.js" */

/** @typedef {{ from: number, to: number, kind: string, text: string, n: number, copy: number }} Sketch what a message looked like */
/** @typedef {{ move: Move, name: string, sketches: Sketch[], request?: string }} KeptMove */

/** @type {(run: Run, f: Flight) => Sketch} */
const sketchOf = (run, { from, to, kind, text, n, copy }) => ({
  from,
  to,
  n,
  copy,
  kind: run.recording.kinds[kind].name,
  text: run.texts[text],
});

/** @type {(run: Run, moves: Move[]) => KeptMove[]} Describes the moves that a run was made with. */
export const keepMoves = (run, moves) =>
  moves.map((move, i) => ({
    move,
    name: run.texts[run.frames[run.moveFrames[i]]?.text] ?? `You ${move.kind}`,
    request: move.kind === "request" ? run.recording.controls?.requests[move.request ?? 0]?.label : undefined,
    sketches: (move.messages ?? []).flatMap(({ name, copy }) => {
      const f = run.flights.find((f) => f.from === name.From && f.to === name.To && f.n === name.N && f.copy === copy);
      return f ? [sketchOf(run, f)] : [];
    }),
  }));

/**
 * Returns the messages in flight that take the place of those in the sketches. Each has the same
 * link and kind, and if possible the same content and the same number.
 * @type {(run: Run, frame: number, sketches: Sketch[]) => Flight[]}
 */
const counterparts = (run, frame, sketches) => {
  const free = new Set(run.flights.filter((f) => inFlight(f, frame)));
  return sketches.flatMap((old) => {
    const likeness = (/** @type {Flight} */ f) =>
      2 * Number(run.texts[f.text] === old.text) + Number(f.n === old.n && f.copy === old.copy);
    const [best] = [...free]
      .filter((f) => f.from === old.from && f.to === old.to && run.recording.kinds[f.kind].name === old.kind)
      .sort((a, b) => likeness(b) - likeness(a));
    free.delete(best);
    return best ? [best] : [];
  });
};

/** @type {(run: Run, kept: KeptMove) => Move | undefined} Returns the move for a run that has all earlier ones. */
const adapt = (run, { move, sketches, request }) => {
  const { at, kind } = move,
    frame = run.frameAtTime(move.step ? at : at - 1),
    // Steps are counted from the start, so one is kept only if the new run is there at the same time.
    step = run.frames.some((f) => f.t === at && f.step + 1 === move.step) ? move.step : undefined;
  if (request !== undefined) {
    const index = run.recording.controls?.requests.findIndex(({ label }) => label === request) ?? -1;
    return index < 0 ? undefined : { ...move, step, request: index };
  }
  if (kind === "fire" && !run.timers.some((t) => isSet(run, t, move))) return undefined;
  if (!move.messages) return { ...move, step };
  const flights = counterparts(run, frame, sketches);
  if (flights.length === 0) return undefined;
  const intent =
    flights.length === 1
      ? messageIntent({ run, frame, time: at }, kind, flights[0])
      : { kind, messages: flights.map((f) => moveMessage(run, f)) };
  return { ...intent, at, step };
};

/** @type {(run: Run, timer: import("./types.js").Timer, move: Move) => boolean} */
const isSet = (run, { p, name, set, last }, { process = 0, timer, at }) =>
  p === process && run.texts[name] === timer && set <= at && (last < 0 || run.frames[last].t >= at);

/**
 * Finds the moves that can be made again, one after the other.
 * @type {(host: Program, kept: KeptMove[]) => Promise<{moves: Move[], skipped: string[]}>}
 */
export const repeatMoves = async (host, kept) => {
  /** @type {(moves: Move[], at: number) => Promise<Run | undefined>} undefined if the program refuses the last move */
  const record = async (moves, at) => {
    try {
      const { recording } = await ask(host, { moves, until: at + 1 });
      return recording && new Run(recording);
    } catch (error) {
      if (moves.length === 0 || !host.live()) throw error;
      return undefined;
    }
  };
  /** @type {Move[]} */
  const moves = [];
  const skipped = [];
  let run = await record([], kept[0].move.at);
  for (const [i, old] of kept.entries()) {
    const move = run && adapt(run, old),
      next = kept[i + 1]?.move.at ?? old.move.at;
    run = move && (await record([...moves, move], next));
    if (move && run) moves.push(move);
    else run = await record(moves, next);
    if (moves.at(-1) !== move || !move || (move.messages?.length ?? 0) < old.sketches.length) skipped.push(old.name);
  }
  return { moves, skipped };
};
