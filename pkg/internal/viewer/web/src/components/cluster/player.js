// The reader's position in a run, and what they have selected.

import { clamp } from "./units.js";
import { flightKey } from "./run.js";

/** @import { Run } from "./run.js" */
/** @import { Selection } from "./types.js" */

const pace = 1.5; // typical message delays per second, at normal speed
const stepsPerSecond = 1.5; // with reduced motion

export const reducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export class Player {
  frame = 0;
  x = 0;
  speed = 1;
  playing = false;
  /** Is set if the run has stopped by itself, so that the reader's next move resumes it. */
  resumes = false;
  /** Is set while the run is paused although the reader has not paused it, or has moved since. The viewer then says so. */
  waits = false;
  /** The process whose state is shown. It follows the steps unless the reader has selected one. */
  inspected = 0;
  /** @type {Selection | undefined} */ selection;
  /** Is set when everything has to be drawn again, and not only what moves. */
  stale = true;
  waited = 0; // seconds since the last step, with reduced motion
  /** Why the latest click on a line has not led there. */
  notice = "";

  /** @param {Run} run @param {() => void} changed @param {import("../../host.js").Reveal} [reveal] */
  constructor(run, changed, reveal) {
    this.reveal = reveal;
    this.run = run;
    this.changed = changed;
  }

  get time() {
    const { frames } = this.run,
      here = frames[this.frame],
      next = frames[this.frame + 1];
    if (this.x <= here.x) return here.t;
    return clamp(this.run.timeAt(this.x), here.t, next ? Math.max(next.t - 1, here.t) : Infinity);
  }

  /** Reports whether the player has stopped exactly at an event. */
  get atEvent() {
    return !this.playing && this.x - this.run.frames[this.frame].x < 0.01;
  }

  get atEnd() {
    return this.x >= this.run.length;
  }

  /** The selected message, if it exists in this branch. */
  get flight() {
    const s = this.selection;
    return s && "message" in s ? this.run.flights.find((f) => flightKey(f) === s.message) : undefined;
  }

  refresh() {
    this.stale = true;
    this.changed();
  }

  /** @param {number} x */
  seek(x) {
    this.x = clamp(x, 0, this.run.length);
    const frame = this.run.frameAt(this.x);
    this.stale ||= frame !== this.frame || !this.playing;
    this.frame = frame;
    this.changed();
  }

  /** Stops at a frame. @param {number} frame */
  goTo(frame) {
    this.frame = clamp(frame, 0, this.run.frames.length - 1);
    const { x, p } = this.run.frames[this.frame];
    this.x = x;
    if (p >= 0 && !this.run.processes[p]?.scripted && !(this.selection && "process" in this.selection))
      this.inspected = p;
    this.play(false);
  }

  /** Goes to the next or previous event, or to that of the inspected process. @param {1 | -1} by @param {boolean} [ofInspected] */
  step(by, ofInspected) {
    const { frames } = this.run;
    let frame = by < 0 && !this.atEvent ? this.frame : this.frame + by;
    while (ofInspected && frames[frame] && frames[frame].p !== this.inspected) frame += by;
    if (frames[frame]) this.goTo(frame);
    else this.play(false);
  }

  /** Shows one of the run's lines in the notebook's editor. @param {number} line */
  goToLine(line) {
    this.play(false);
    if (document.fullscreenElement) document.exitFullscreen();
    const place = this.run.lines[line],
      firstCarried = 2_000_000; // see lines.CarriedCell
    if (place.cell >= firstCarried) this.notice = "That function is in an earlier part of the project. Edit it there.";
    else if (this.reveal?.(place) === false)
      this.notice = "That function is no longer in the notebook as it was in this run. Run the cell again.";
  }

  /** @param {boolean} playing */
  play(playing) {
    this.notice = "";
    this.playing = playing;
    this.resumes = false;
    this.waits = false;
    this.refresh();
  }

  /** Pauses on the viewer's own account. */
  wait() {
    this.playing = false;
    this.waits = true;
    this.refresh();
  }

  /** @param {Selection | undefined} selection */
  select(selection) {
    this.selection = selection;
    if (selection && "process" in selection) this.inspected = selection.process;
    if (selection && "message" in selection && this.playing) {
      this.wait(); // or it would arrive before the reader has chosen
      this.resumes = true;
    }
    this.refresh();
  }

  /** Plays for some seconds of real time. It stops at the end, and at a violation. @param {number} seconds */
  advance(seconds) {
    const { run, frame } = this;
    let x = this.x + seconds * pace * this.speed;
    if (reducedMotion()) {
      this.waited += seconds;
      if (this.waited * stepsPerSecond * this.speed < 1) return;
      this.waited = 0;
      x = run.frames[frame + 1]?.x ?? run.length;
    }
    this.seek(x);
    const violation = this.stale ? run.violations().find((at) => at > frame && at <= this.frame) : undefined;
    if (violation !== undefined) {
      this.goTo(violation);
    } else if (this.atEnd) {
      this.play(false);
      this.resumes = true;
    }
  }
}
