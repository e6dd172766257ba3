"use strict";

const { Stopwatch } = require("../clock");

/** @typedef {import("./reports").Report} Report */

const AGE_MAX = 15_000;
const REPORTS_MAX = 256;
const LENGTH_MAX = 16 * 2 ** 20;

/** The reports that a node has accepted so recently that its crash could lose them. Performs no I/O. */
class Uncommitted {
  /** @type {{ report: Report, accepted: Stopwatch }[]} The oldest is first. */
  #entries = [];
  #length = 0;

  get isEmpty() {
    this.prune();
    return this.#entries.length === 0;
  }

  /** @param {Report} report */
  add(report) {
    this.#entries.push({ report, accepted: new Stopwatch() });
    this.#length += report.body.length;
    this.prune();
  }

  /** Returns the newest first, since they are the least likely to be committed. */
  take() {
    this.#length = 0;
    return this.#entries.splice(0).map(({ report }) => report).reverse();
  }

  /** Discards the reports that are too old or too many. */
  prune() {
    const entries = this.#entries;
    while (entries.length > REPORTS_MAX || this.#length > LENGTH_MAX || entries[0]?.accepted.elapsed > AGE_MAX) {
      this.#length -= entries[0].report.body.length;
      entries.shift();
    }
  }
}

module.exports = { Uncommitted };
