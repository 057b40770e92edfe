// The types of the cluster viewer, for the type checker and for readers; no page loads
// this file. pkg/internal/viewer/cluster/recording.go defines the data and explains its fields.

export type Link = [number, number];
export type Process = {
  name: string;
  client?: boolean;
  scripted?: boolean;
  byzantine?: boolean;
  x: number;
  y: number;
  side: string;
};
export type Kind = { name: string; colour: string; shape: string };
export type Verdict = { property: string; outcome: string; reason?: string };
export type State = {
  p: number;
  life?: string;
  status?: number;
  caption?: number;
  votes?: number[];
  fields?: Link[];
  disk?: Link[];
  unsynced?: string[];
  waiting?: boolean;
};
export type Frame = {
  t: number;
  x: number;
  step: number;
  p: number;
  kind: string;
  text: number;
  move?: number;
  flight?: number;
  path?: number;
  effects?: { kind: string; text: number; line?: number }[];
  states?: State[];
  verdicts?: Verdict[];
  cuts?: Link[];
};
export type Flight = {
  from: number;
  to: number;
  n: number;
  copy: number;
  kind: number;
  text: number;
  line?: number;
  sent: number;
  due: number;
  first: number;
  last: number;
  fate?: string;
  x0: number;
  x1: number;
  reach: number;
};
export type Timer = { p: number; name: number; set: number; due: number; first: number; last: number; line?: number };
export type Code = { declarations: { cell: number; first: number; lines: string[] }[]; paths: number[][] | null };
export type Pictures = { from: number; to: number; changes: Link[] | null; svgs: string[] | null; error?: string };
export type Controls = {
  requests: { label: string; on: number[] }[];
  noRestart?: string;
  loss: number;
  delay: number;
  hold?: boolean;
};
export type Fork = {
  name: string;
  parent: number;
  row: number;
  work: number;
  total: number;
  payments?: number;
  folded?: boolean;
  marks?: string[];
};
export type Failure = {
  at: number;
  process: number;
  text: string;
  frame: number;
  stated?: boolean;
  calls?: number[];
  cause?: number;
  field?: string;
  forks?: Fork[];
};
export type StoryLine = { text: string; breach?: boolean; frame?: number };
export type Recording = {
  version: number;
  title?: string;
  goal?: string;
  notes?: string[];
  story?: StoryLine[];
  details?: string[];
  processes: Process[];
  figure?: string;
  radius: number;
  links: Link[];
  kinds: Kind[];
  rows: { parent: number; name: string }[] | null;
  texts: string[];
  frames: Frame[];
  flights: Flight[] | null;
  timers: Timer[] | null;
  axis: Link[];
  open: number;
  openAt?: number;
  paused?: boolean;
  end: number;
  more?: boolean;
  short?: boolean;
  gst?: number;
  traced?: boolean;
  failure?: Failure;
  code?: Code;
  reached?: number;
  scene?: unknown;
  pictures?: Pictures;
  controls?: Controls;
};

export type MoveMessage = {
  name: { From: number; To: number; N: number };
  copy: number;
  sent: number;
  delays: number[];
};
/** Intent is a move without its moment. pkg/internal/viewer/cluster/move explains the fields. */
export type Intent = {
  kind: string;
  process?: number;
  timer?: string;
  request?: number;
  a?: number[];
  b?: number[];
  loss?: number;
  scale?: number;
  hold?: boolean;
  messages?: MoveMessage[];
  behind?: MoveMessage[];
  after?: number;
};
export type Move = Intent & { at: number; step?: number };
export type Question = {
  want?: string;
  moves?: Move[];
  until?: number;
  at?: number;
  frame?: number;
  kinds?: string[];
  moved?: boolean;
};
export type Answer = { recording?: Recording; pictures?: Pictures; file?: string; test?: string; error?: string };

/** Program connects a viewer with the program of its cell. LiveCell provides it. */
export type Program = {
  ask(question: Question): Promise<Answer>;
  live(): boolean;
  offer?(): string;
  activate(): Promise<void>;
  /** Keeps the goal that the reader has reached. */
  progress?: import("../../host.js").Cell["progress"];
  /** Outlasts an execution of the cell, and holds the reader's latest moves with the time that they had reached. */
  memory?: { kept?: { moves: import("./repeat.js").KeptMove[]; time: number; values: Record<string, string> } };
  /** Returns the values of the cell's controls, by label. */
  values?(): Record<string, string>;
};
export type Output = {
  data: { key?: string; recording?: Recording };
  svg?: string;
  text?: string;
  /** The reader has pressed a button that promises to play the run. */
  started?: boolean;
};

/** Selection is what the reader has clicked on. A message is named by flightKey. */
export type Selection = { process: number } | { message: string } | { link: Link };
/** Part is a part of the viewer. Its update shows the player's current moment. */
export type Part = { element: Element; update(): void };
