"use strict";

/** A smaller difference may be the time that the node's message took. */
const TOLERANCE = 250;

/** The cluster's time: this machine's clock, corrected by what nodes say. */
class ClusterClock {
  #correction = 0;

  now() {
    return Date.now() + this.#correction;
  }

  /** @param {unknown} time */
  correct(time) {
    if (typeof time !== "number" || !Number.isSafeInteger(time) || time <= 0) return;
    if (Math.abs(time - this.now()) > TOLERANCE) this.#correction = time - Date.now();
  }
}

module.exports = { ClusterClock };
