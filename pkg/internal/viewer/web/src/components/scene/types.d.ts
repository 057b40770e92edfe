// The data of a scene. pkg/nb/scene.go and guess.go define it and explain its fields.

import type { Recording } from "../cluster/types.js";
import type { Control } from "../controls/live.js";
import type { ExplorerData } from "../explorer/types.js";

export type Actor = {
  name?: string;
  kind?: string;
  key?: string;
  beside?: string;
  from?: string;
  to?: string;
  highlight?: boolean;
  x?: number;
  y?: number;
  w?: number;
  h?: number;
  small?: boolean;
  by?: string;
  track?: [number, number];
  says?: string;
  mood?: string;
  coins?: number;
  blocks?: number;
  hand?: number;
  votes?: number;
  needs?: number;
  control?: string;
};
/** An actor with its coordinates. One that the layout has placed has room for its labels, in percent of the width. */
export type Placed = Actor & { x: number; y: number; room?: number };
/** pkg/nb/layout.go explains the fields. */
export type Layout = {
  width: number;
  height: number;
  figure: number;
  prop: number;
  font: number;
  steps: { f: number; places: Record<string, number[]> }[];
};
export type Block = { text?: string; by?: string; state?: string; control?: string; option?: string };
export type Chain = { name: string; blocks: Block[]; after?: number; unlinked?: boolean; control?: string };
export type Outcome = {
  answer: string;
  good: boolean;
  text: string;
  why?: string;
  goals?: { text: string; reached?: boolean }[];
};
export type Beat = {
  f: number;
  caption?: string;
  cast?: Record<string, Actor>;
  actors?: number;
  chains?: Chain[];
  requests?: string[];
};
export type Script = { beats: Beat[]; outcome: Outcome; layouts?: Layout[]; waits?: boolean };

export type Tick = { at: number; text: string };
export type Chart = {
  xLabel: string;
  yLabel: string;
  xTicks: Tick[];
  yTicks: Tick[];
  marks?: Tick[];
  stops: Tick[];
  bars?: Tick[];
  lines?: { name: string; points: [number, number][] }[];
  at: number;
  truth: Tick;
  cast?: Actor[];
  layouts?: Layout[];
  outcome: Outcome;
};

/** A bet without a stage. pkg/nb/bet.go explains the fields. */
export type BetData = {
  question: string;
  answers: string[];
  bet: { right: string; exact: string };
};

export type SceneData = {
  key?: string;
  title?: string;
  question: string;
  answers?: string[];
  messages?: string;
  backdrop?: string;
  colors?: Record<string, string>;
  controls?: Control[];
  crash?: number[];
  catch?: boolean;
  requests?: { label: string; on: number[] }[];
  recording?: Recording;
  chart?: Chart;
  explorer?: ExplorerData;
};

/** What is kept of a reader's play. A skipped bet has no guess. The position is that of a guess on a chart, and onStage means that the reader has turned from it to the stage. */
export type Progress = {
  guess?: string;
  position?: number;
  right: string;
  /** The exact answer, or on a stage the ending, of the run that the bet was placed on. */
  exact?: string;
  won: boolean;
  goals: string[];
  onStage?: boolean;
  /** The reader has taken the bet back, to place it again. The goals stay reached. */
  isWithdrawn?: boolean;
  /** When the bet was placed, in milliseconds since 1970. */
  placedAt?: number;
  /** When it was last withdrawn or skipped, if that came later. */
  changedAt?: number;
};

/** Move is what the reader has done, and the position of the run that was shown then. */
export type Move = { intent: import("../cluster/types.js").Intent; x: number };
