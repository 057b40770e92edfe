// The interface between components and hosts. A component draws something and knows nothing
// about where it runs. A host implements the parts below that its pages need.
//
//   part      lab                  web version            plain pages and slides  VS Code
//   Cell      lab/notebook.js      the lab's              pages/cell.js           vscode/page/cell.js
//   TextCell  lab/quiz.js          the lab's              pages/quiz.js           none
//   Course    lab/course.js        site/buttons.js        not needed              vscode/course.js

/** The representations of one output, by media type. */
export type Bundle = Record<string, unknown>;

/** One output of a cell, in the form of a notebook file. Printed text has `text` instead of `data`. */
export type Output = { data?: Bundle; text?: string };

/** The Input of pkg/internal/viewer/live: the values of the controls and, from a viewer, its key and question. */
export type Input = {
  values: Record<string, string>;
  positions: Record<string, { index: number; of: number }>;
  key?: string;
  view?: string;
  question?: unknown;
};

/** The outputs of a repeated program or, if it was asked a question, its answer as JSON. */
export type Reply = { outputs?: Output[]; answer?: string };

/** A code cell whose program can be run again with other values. */
export interface Cell {
  /** The ID in the notebook's file, which an old notebook lacks. */
  readonly id: string | undefined;
  /** Returns an element for each view of the cell. It holds one child for each output. */
  areas(): HTMLElement[];
  /** Keeps the reader's bets and goals, by the question of their scene. A host that others can write to merges them. */
  readonly progress: { get(question: string): unknown; set(question: string, value: unknown): void };
  /** Opens or closes the fold that begins the text below the cell, and explains its bet. */
  showExplanation?(isOpen: boolean): void;
  /** It is false where the cell has no program, so that only its saved outputs can be shown. */
  readonly isLive?: boolean;
  /** Returns the outputs that are shown. */
  outputs(): Bundle[];
  /** Replaces all outputs. A component that can show its new output is kept, so that a drag goes on. */
  replaceOutputs(outputs: Output[]): void;
  /** Rejects with NotRun, with an AbortError if a newer request has replaced this one, or with a message for the reader. */
  repeat(input: Input): Promise<Reply>;
  /** Reports whether the program can be repeated without a call of run. */
  hasRun(): boolean;
  /** Returns the label of a button that calls run. */
  offer(): string;
  run(): Promise<void>;
  /** Is like run, but leaves the outputs in place, so that the reader can go on moving a control. It calls no listener. */
  prepare?(): Promise<void>;
  /** Resolves when the cell is not executing, so that its outputs may be replaced. */
  settled(): Promise<void>;
  /** Calls the listener whenever the cell starts to execute, which discards its outputs. */
  onExecute(listener: () => void): void;
}

/** A line of a recorded run. locate in components/cluster finds it in a notebook that has been edited since. */
export type Place = {
  /** The execution count of its cell during the run, and its number in that cell. */
  cell: number;
  line: number;
  text: string;
  /** The lines of its declaration, and its index among them. */
  declaration: string[];
  offset: number;
};

/** Moves the editor to a place. It returns false if the notebook no longer has it. A host with an editor passes it to showCluster. */
export type Reveal = (place: Place) => boolean | void;

/** A text cell, in which a component keeps what the reader has entered. */
export interface TextCell {
  text: string;
  getMetadata(key: string): unknown;
  /** Stores a value, or deletes it if it is undefined. */
  setMetadata(key: string, value: unknown): void;
  /** Gives the keyboard back to the host. */
  focus(): void;
}

/** The exercises and the student's progress. Methods reject with a sentence for the student. */
export interface Course {
  list(signal?: AbortSignal): Promise<Inventory>;
  /** Grades a saved notebook. It returns the card, which carries a Verdict, and the outputs around it. */
  grade(path: string, signal?: AbortSignal): Promise<Bundle[]>;
  /** Gives one more hint. */
  hint(path: string, stuck: Stuck, signal?: AbortSignal): Promise<Hints>;
  /** Returns the hints that have been given for an exercise. */
  hintsGiven(name: string, signal?: AbortSignal): Promise<Hints>;
  /** Restores the original notebook. Returns the path of the backup, or "" if nothing had been written. */
  reset(path: string): Promise<string>;
  /** Returns the address of a lesson's plain page, if there is one. */
  pageOf?(path: string): string | undefined;
}

/** The output of `faultline list --json`. */
export type Inventory = { notebooks: Lesson[]; exercises: Exercise[]; next: string; unreadable?: Unreadable[] };
/** A notebook that was skipped. The problem is part of a sentence, and the remedy is a whole one. */
export type Unreadable = { path: string; problem: string; remedy: string };
export type Lesson = {
  path: string;
  title: string;
  /** The bets in the main text of the published lesson, each with the ID of the text that leads to it. */
  bets?: {
    question: string;
    cell: string;
    /** A released question whose bet counts in place of this one. */
    former?: string;
  }[];
  /** The student's bets, by question. */
  record?: Record<string, unknown>;
  /** The course has not published this notebook. */
  isOwn?: boolean;
  /** The path of the lesson that it is a copy of. */
  copyOf?: string;
};
export type Exercise = {
  name: string;
  title: string;
  /** The number of its lesson, such as "13.2". */
  lesson: string;
  /** The path is "" if the notebook is missing or unreadable. */
  path: string;
  points: number;
  best: number;
  /** The points of the notebook's present text. They are absent if that text has had no verdict. */
  present?: number;
  /** The number of hints given. */
  hints: number;
};

/** The check at which the student is stuck, and its hint if that leads to an earlier part. Either may be "". */
export type Stuck = {
  check: string;
  pointer: string;
  passed: string[];
  /** A check has failed since the notebook was opened. */
  isFresh?: boolean;
  /** The latest verdict gave full marks to the present text. */
  isSolved?: boolean;
};

/** The output of `faultline hint --json`. */
export type Hints = {
  exercise: string;
  total: number;
  hints: string[];
  step?: { check: string; hint: string; new: boolean };
  /** The check whose hints these are. It is absent if they are general. */
  check?: string;
  /** What has been given for other checks. General hints have the check "". */
  earlier?: { check: string; hints: string[] }[];
  /** The check in `earlier` whose hints are new, because the current check has none left. */
  revisited?: string;
  /** The number of checks before the current one, or 0 if it has passed. */
  preceding?: number;
  /** How many of those have hints left. */
  unseen?: number;
  /** The present text has passed a grading, so no hint is given. */
  passed?: boolean;
  /** Only its cards have passed, so no hint is given either. */
  ungraded?: boolean;
  /** The path of our solution, after full marks. */
  solution?: string;
};

/** The data beside a card, which pkg/internal/viewer/live defines. It has no checks if none could run. */
export type Verdict = { checks: { name: string; points: number; passed: boolean; pointer?: string }[] };
