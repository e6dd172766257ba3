"use strict";

const { BanderaError } = require("../errors");
const { Busy, TokenRefused } = require("./protocol");

/** The codes of failures that the same attempt would have again. */
const REJECTIONS = new Set(["unauthorized", "refused", "notFound"]);
/** The codes of a node that has answered, and then misbehaved. */
const FAULTS = new Set(["protocolViolation", "timedOut"]);

/** The failure of a node that says that its flags are stale. */
class CutOff extends BanderaError {
  constructor() {
    super("unavailable", "the node is cut off from its cluster");
  }
}

/**
 * A node that is cut off says so in its stream, or refuses to resume one with 503.
 *
 * @param {BanderaError} failure
 */
function isCutOff(failure) {
  return failure instanceof CutOff || (failure instanceof Busy && failure.status === 503);
}

/** The failures since the client was last live. Decides which of them to tell. Performs no I/O. */
class Trouble {
  /** @type {BanderaError | undefined} Set when all nodes were tried, and one has rejected the client. */
  rejection;
  /** Whether all nodes were tried, and one is stale or refuses the client. */
  isHopeless = false;
  /** Whether all nodes refuse the token. */
  isLockedOut = false;
  /** @type {Map<string, BanderaError>} The failures since `retry`. */
  #round = new Map();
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
   * @param {BanderaError} failure
   * @param {string[]} known The addresses of all nodes.
   */
  failed(url, failure, known) {
    const { code } = failure;
    const message = `${url}: ${failure.message}`;
    const error = failure instanceof TokenRefused ? new TokenRefused(message) : new BanderaError(code, message);
    this.#failures.set(url, error);
    this.#round.set(url, failure);
    const round = known.map((other) => this.#round.get(other));
    const areAllTried = !round.includes(undefined);
    this.rejection = areAllTried ? [...this.#failures.values()].find((one) => REJECTIONS.has(one.code)) : undefined;
    this.isHopeless = areAllTried && round.some((one) => one && (REJECTIONS.has(one.code) || isCutOff(one)));
    this.isLockedOut = round.every((one) => one instanceof TokenRefused);

    const isNews = REJECTIONS.has(code)
      ? !this.#told.has(code)
      : this.#told.size === 0 && (areAllTried || FAULTS.has(code));
    if (!isNews) return undefined;
    this.#told.add(code);
    return code === "unavailable" ? new BanderaError(code, `no node can be reached: ${this.causes}`) : error;
  }

  /**
   * Withdraws a verdict until the nodes were tried again.
   *
   * @param {string | undefined} current The node with an open stream, which needs no new attempt.
   */
  retry(current) {
    const others = [...this.#round.keys()].filter((url) => url !== current);
    if (others.length === 0 || !(this.isHopeless || this.rejection)) return;
    for (const url of others) this.#round.delete(url);
    this.rejection = undefined;
    this.isHopeless = false;
  }
}

module.exports = { CutOff, Trouble };
