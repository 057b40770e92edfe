// Downloads the outputs that pkg/internal/site/prebuilt has computed for each combination of a cell's choices.

import { NoDecompressorError } from "../../browser/gzip.js";
import { NotRun, replaced } from "../../errors.js";
import { download } from "./download.js";

/** @import { Input, Reply } from "../../host.js" */

/** @type {(cause: unknown) => never} The control offers to try again, since a chosen option cannot be chosen again. */
const failToLoad = (cause) => {
  if (cause instanceof NoDecompressorError) throw cause;
  throw new NotRun("The result could not be loaded. Check the network, or reload the page.");
};

/** Takes the place of Programs for one cell. */
export class Answers {
  /** @type {AbortController | undefined} the latest request */
  #request;

  /** Reports whether the reader has chosen an option yet, after which a counterexample's debugger opens by itself. */
  isRequested() {
    return this.#request !== undefined;
  }

  /** Does nothing, because no answer is downloaded before it is chosen. */
  async load() {}

  /**
   * Returns the outputs for the chosen options, and rejects the request that this one replaces.
   * @param {HTMLElement} cell
   * @param {Input} input
   * @returns {Promise<Reply>}
   */
  async repeat(cell, input) {
    this.#request?.abort(replaced());
    const { signal } = (this.#request = new AbortController());
    /** @type {{values: Input["values"], file: string}[]} */
    const answers = JSON.parse(cell.dataset.answers ?? "[]");
    const answer = answers.find(({ values }) =>
      Object.entries(values).every(([label, option]) => input.values[label] === option),
    );
    if (!answer) throw new Error("This page has no result for these choices. Open the lesson in the lab.");
    const outputs = await download(answer.file)
      .then((response) => response.json())
      .catch(failToLoad)
      .finally(() => signal.throwIfAborted());
    return { outputs };
  }
}
