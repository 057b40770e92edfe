// The extension has two halves. The modules that import "vscode" run in VS Code's extension host, and
// those in the folder page run in its web views. This file describes what passes between them.

import type { CancellationToken, Uri } from "vscode";
import type { Bundle, Hints, Input, Output, Place, Reply } from "../../host.js";

/** What a page knows of a code cell. */
export type CellState = {
  id: string | undefined;
  /** The address of the cell's document, by which the Jupyter extension also names it to the kernel. */
  uri: string;
  outputs: (Output & { id: string })[];
  /** The reader's bets and goals, by the question of their scene. */
  progress: Record<string, unknown>;
  hasRun: boolean;
};

/** The kernel's reply to a repeat, which pkg/lab/repeat defines. */
export type KernelReply = Reply & { status: "ok" | "error" | "aborted" | "missing"; evalue?: string };

/** What a notebook's page can ask of the extension host. */
export interface Services {
  /** Returns the cell that has this output, and from now on sends its state whenever that changes. */
  cellOf(output: string): CellState | undefined;
  repeat(cell: string, input: Input): Promise<KernelReply>;
  run(cell: string): Promise<CellState>;
  reveal(place: Place): Promise<void>;
  keepProgress(cell: string, progress: CellState["progress"]): Promise<void>;
}

export type Request = { id: number; service: keyof Services; args: unknown[] };
export type Response = { id: number; result?: unknown; error?: string };
export type ToPage = Response | { changed: CellState };

/** Calls one of the services. It rejects with a message for the reader. */
export type Call = <K extends keyof Services>(
  service: K,
  ...args: Parameters<Services[K]>
) => Promise<Awaited<ReturnType<Services[K]>>>;

/** What the panel beside an exercise shows. */
export type PanelContent = { message: string; isProblem?: boolean } | { outputs: Bundle[] } | { hints: Hints };

/** The part of the Jupyter extension's stable API that we use. Its src/api.d.ts defines it. */
export interface Jupyter {
  kernels: { getKernel(uri: Uri): PromiseLike<JupyterKernel | undefined> };
}
export interface JupyterKernel {
  language: string;
  executeCode(code: string, token: CancellationToken): AsyncIterable<{ items: { mime: string; data: Uint8Array }[] }>;
}
