"use strict";

const { BanderaError } = require("../errors");

/** The codes of failures that the same attempt would have again. */
const REJECTIONS = new Set(["unauthorized", "refused", "notFound"]);
/** The codes of a node that has answered, and then misbehaved. */
const FAULTS = new Set(["protocolViolation", "timedOut"]);

/** The failures since the client was last live. Decides which of them to tell. Performs no I/O. */
class Trouble {
  /** @type {BanderaError | undefined} Set when all nodes were tried, and one has rejected the client. */
  rejection;
  /** @type {Map<string, BanderaError>} */
  #failures = new Map();
  /** @type {Set<string>} */
  #told = new Set();

  get causes() {
    return [...this.#failures.values()].map(({ message }) => message).sort().slice(0, 3).join("; ");
  }

  /**
   * Records a failure, and returns the error to tell: each kind of rejection once, and anything else only as the first.
   *
   * @param {string} url
   * @param {BanderaError} error
   * @param {string[]} known The addresses of all nodes.
   */
  failed(url, { code, message }, known) {
    const error = new BanderaError(code, `${url}: ${message}`);
    this.#failures.set(url, error);
    const areAllTried = known.every((other) => this.#failures.has(other));
    this.rejection = areAllTried ? [...this.#failures.values()].find((one) => REJECTIONS.has(one.code)) : undefined;

    const isNews = REJECTIONS.has(code)
      ? !this.#told.has(code)
      : this.#told.size === 0 && (areAllTried || FAULTS.has(code));
    if (!isNews) return undefined;
    this.#told.add(code);
    return code === "unavailable" ? new BanderaError(code, `no node can be reached: ${this.causes}`) : error;
  }
}

module.exports = { Trouble };
