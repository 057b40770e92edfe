// The data of the tour's scorecard. pkg/lesson/tour/your_chain*.go define it and explain its fields.

import type { Control } from "../controls/live.js";
import type { Actor, Chain, Layout } from "../scene/types.js";

/** The share is the length of a bar, from 0 to 1. */
export type Figure = { text: string; share: number };
export type Tally = { stolen: Figure; turnedAway: Figure; wait: Figure };
export type Row = Tally & { name: string; story: string; cause: string; day?: number };

export type ScorecardData = {
  key: string;
  question: string;
  controls?: Control[];
  goals: { text: string; reached?: boolean }[];
  scorecard: { rows: Row[]; total: Tally; resembles: string; note: string };
};

/** One day of one trick. The layouts' frames are the indexes of the moments. */
export type ReplayData = {
  moments: { time: string; caption: string; cast: Actor[]; chains?: Chain[] }[];
  layouts: Layout[];
};

/** The chosen option of each control, by its label. */
export type Design = Record<string, string>;
