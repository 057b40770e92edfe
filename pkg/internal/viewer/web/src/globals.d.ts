// What the bundler (pkg/internal/viewer/frontend), JupyterLab, VS Code and Go's wasm_exec.js provide.

/** Go's support for WebAssembly, from the Go installation. It defines the class Go. */
declare module "go:wasm_exec.js" {}

/** The file that pako.json pins. Its function is undefined if the file could not be downloaded for the build. */
declare module "pako/browser/inflate" {
  export const ungzip: ((file: Uint8Array) => Uint8Array) | undefined;
}

/** The text of a style sheet with its imports, for a page that is saved. */
declare module "style:*" {
  const text: string;
  export default text;
}

/** The text of a module and its imports as one classic script, for a worker, a frame or a saved page. */
declare module "script:*" {
  const text: string;
  export default text;
}

/** JupyterLab finds the extensions' containers here. */
declare var _JUPYTERLAB: Record<string, unknown>;

/** JupyterLab's packages, for the imports of a bundle. hosts/lab/remoteEntry.js defines it. */
declare var faultlineShared: { modules: Record<string, unknown>; load(names: string[]): Promise<void> };

declare class Go {
  argv: string[];
  env: Record<string, string>;
  exit(code: number): void;
  run(instance: WebAssembly.Instance): Promise<void>;
  exited: boolean;
  mem: DataView;
  importObject: { gojs: Record<string, (stack: number) => void> };
  _scheduledTimeouts: Map<number, number>;
  _pendingEvent: { id: number } | null;
  _resume(): void;
}

/** One version of a site, as pkg/internal/site/offline.go describes it. */
interface Manifest {
  version: string;
  bytes: number;
  files: Record<string, string>;
}

interface ServiceWorkerScope {
  site: Manifest;
  registration: ServiceWorkerRegistration;
  clients: { claim(): Promise<void>; matchAll(options: object): Promise<{ postMessage(message: unknown): void }[]> };
  skipWaiting(): Promise<void>;
  addEventListener(
    type: string,
    listener: (event: {
      request: Request;
      data: unknown;
      ports: MessagePort[];
      waitUntil(work: Promise<void>): void;
      respondWith(response: Promise<Response>): void;
    }) => void,
  ): void;
}

type Bytes = Uint8Array<ArrayBuffer>;

/** The content of one of Jupyter's messages. */
type Content = Record<string, any>;

/** The parts of Node that the extension for VS Code uses. */
declare module "node:child_process" {
  export function execFile(
    file: string,
    args: string[],
    options: { cwd: string; env: Record<string, string | undefined>; maxBuffer: number; signal?: AbortSignal },
    done: (error: (Error & { code?: number | string }) | null, stdout: string, stderr: string) => void,
  ): void;
}
declare module "node:process" {
  export const env: Record<string, string | undefined>;
  export const pid: number;
}
declare module "node:crypto" {
  export function createHash(algorithm: string): { update(text: string): { digest(encoding: "hex"): string } };
}
declare module "node:fs" {
  export function mkdirSync(path: string, options: { recursive: boolean; mode: number }): void;
  export function renameSync(from: string, to: string): void;
  export function rmSync(path: string, options: { force: boolean }): void;
  export function writeFileSync(path: string, text: string, options: { mode: number }): void;
}
declare module "node:os" {
  export function homedir(): string;
}
declare module "node:path" {
  export function join(...parts: string[]): string;
}

/** VS Code defines this function in a web view. */
declare function acquireVsCodeApi(): { postMessage(message: unknown): void };

declare module "es5:*" {
  const text: string;
  export default text;
}

declare module "go:oldest.json" {
  const versions: { chrome: number; firefox: number; safari: number };
  export default versions;
}
