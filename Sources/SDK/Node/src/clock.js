"use strict";

/** A smaller difference may be the time that the node's message took. */
const TOLERANCE = 250;
/** Heartbeats that have waited for a paused process are read within this time of each other. */
const BURST = 1000;

/** The cluster's time: this machine's clock, corrected by what nodes say. */
class ClusterClock {
  #correction = 0;
  /** @type {{ correction: number, at: number } | undefined} The last heartbeat, if it would set the clock back. */
  #doubt;

  now() {
    return Date.now() + this.#correction;
  }

  /**
   * A heartbeat that is read late names a past time. So it sets the clock back only if the one before it agrees.
   *
   * @param {unknown} time
   * @param {boolean} isHello
   */
  correct(time, isHello, at = performance.now()) {
    if (typeof time !== "number" || !Number.isSafeInteger(time) || time <= 0) return;
    const correction = time - Date.now();
    const doubt = this.#doubt;
    this.#doubt = undefined;
    if (Math.abs(correction - this.#correction) <= TOLERANCE) return;
    const isConfirmed = doubt && at - doubt.at >= BURST && Math.abs(correction - doubt.correction) <= TOLERANCE;
    if (isHello || isConfirmed || correction > this.#correction) this.#correction = correction;
    else this.#doubt = { correction, at };
  }
}

/** Measures an age. The monotonic clock stops while a machine is suspended, and the wall clock can be set back. */
class Stopwatch {
  #wall = Date.now();
  #monotonic = performance.now();

  get elapsed() {
    return Math.max(Date.now() - this.#wall, performance.now() - this.#monotonic);
  }
}

module.exports = { ClusterClock, Stopwatch };
