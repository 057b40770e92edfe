// Computes only the latest of a stream of requests, such as the positions of a drag.

import { replaced } from "../../errors.js";

// A request that takes longer than this (in ms) gives way to a newer one. A quicker
// one is allowed to finish, or a steady drag would never show a result.
const patience = 400;

export class Latest {
  /** @type {Promise<unknown>} resolves when the next request may start */
  #free = Promise.resolve();
  #requests = 0;

  /**
   * Returns the work's result, or rejects with an AbortError if newer work arrives
   * before this has started.
   * @template T
   * @param {() => Promise<T>} work
   */
  async run(work) {
    const request = ++this.#requests;
    await this.#free;
    if (request !== this.#requests) throw replaced();
    const result = work();
    this.#free = Promise.race([result.catch(() => {}), new Promise((resolve) => setTimeout(resolve, patience))]);
    return result;
  }
}
