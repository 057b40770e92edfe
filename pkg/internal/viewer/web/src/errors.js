// The errors that hosts and components tell apart.

/** The cell has no result until it is run, usually because its program is not in the kernel. */
export class NotRun extends Error {
  constructor(message = "This cell has not been run since the kernel started.") {
    super(message);
  }
}

/** Returns the error of a request whose result is no longer wanted. */
export const replaced = () => new DOMException("A newer request has replaced this one.", "AbortError");

/** @param {unknown} error */
export const isAborted = (error) => error instanceof Error && error.name === "AbortError";

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));
