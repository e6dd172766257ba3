"use strict";

const SAMPLES = 8;
const CONFIRMATIONS = 3;
const MARGIN_MIN = 10;

/** The latest round trips to a node, in milliseconds. Jitter only adds to them, so the shortest is the distance. */
class Distance {
  /** @type {number[]} */
  #samples = [];
  /** The number of measurements in a row that succeeded. */
  #streak = 0;

  /** `Infinity` before the first measurement. */
  get shortest() {
    return Math.min(...this.#samples);
  }

  get isKnown() {
    return this.#samples.length > 0;
  }

  get isConfirmed() {
    return this.#streak >= CONFIRMATIONS;
  }

  get isBeingConfirmed() {
    return this.#streak > 0 && !this.isConfirmed;
  }

  /** @param {number} roundTrip */
  add(roundTrip) {
    this.#samples = [...this.#samples.slice(1 - SAMPLES), roundTrip];
    this.#streak++;
  }

  failed() {
    this.#streak = 0;
  }

  /**
   * Whether this distance is clearly longer than a round trip: by 10 ms, and by an eighth.
   *
   * @param {number} roundTrip
   */
  exceeds(roundTrip) {
    return this.isKnown && this.shortest - roundTrip > Math.max(MARGIN_MIN, this.shortest / 8);
  }

  /** @param {Distance} other */
  mayBeNearerThan(other) {
    return other.exceeds(this.shortest);
  }

  /**
   * Whether even the worst of the latest round trips is clearly shorter than the best of another node.
   *
   * @param {Distance} other
   */
  isNearerThan(other) {
    return this.isConfirmed && other.isConfirmed && other.exceeds(Math.max(...this.#samples.slice(-CONFIRMATIONS)));
  }
}

module.exports = { Distance };
