"use strict";

/** @typedef {Promise<import("../errors").BanderaError | undefined>} Delivery Resolves with the rejection, if any. */

/** Sends batches of one kind, one at a time. */
class Lane {
  #hasBatch;
  #sendBatch;
  #takenAt = performance.now();
  /** @type {Delivery | undefined} The batch in flight. */
  #sending;
  /** @type {Delivery | undefined} The batch that a flush has queued behind that one. */
  #queued;

  /** @param {() => boolean} hasBatch @param {() => Delivery} sendBatch */
  constructor(hasBatch, sendBatch) {
    this.#hasBatch = hasBatch;
    this.#sendBatch = sendBatch;
  }

  get isSending() {
    return this.#sending !== undefined;
  }

  get hasNews() {
    return this.isSending || this.#hasBatch();
  }

  /** @param {number} interval The milliseconds that must have passed since the last batch. */
  sendAfter(interval) {
    if (!this.#sending && performance.now() - this.#takenAt >= interval) void this.sendAll();
  }

  /** @returns {Delivery} */
  async sendAll() {
    if (this.#sending) {
      return (this.#queued ??= this.#sending.then(async (rejection) => {
        this.#queued = undefined;
        return (await this.sendAll()) ?? rejection;
      }));
    }
    if (!this.#hasBatch()) return undefined;
    this.#takenAt = performance.now();
    return (this.#sending = this.#sendBatch().finally(() => (this.#sending = undefined)));
  }
}

module.exports = { Lane };
