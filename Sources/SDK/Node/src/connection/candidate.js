"use strict";

const { backoff } = require("./backoff");
const { Distance } = require("./distance");

/** An application can wait in every request, and must not flood a node that fails. */
const HURRIED_PAUSE = 250;

/** An address of a node, and the client's experience with it. */
class Candidate {
  /** @type {number | undefined} */
  id;
  /** @type {string | undefined} */
  region;
  isRelay = false;
  /** The cluster's opinion: `healthy`, `lagging` or `unreachable`. */
  health = "healthy";
  /** The round trip from the home region, as the nodes measured it. */
  estimate = Infinity;
  distance = new Distance();
  /** Failures in a row. */
  failures = 0;
  notBefore = -Infinity;
  /** The end of that pause while the application waits. */
  earliest = -Infinity;
  /** @type {number | undefined} Since when every probe has succeeded. A node that never failed needs no probation. */
  healthySince = -Infinity;
  lastProbe = -Infinity;
  /** Failed probes in a row. */
  failedProbes = 0;
  /** Stretches the pause before the next probe, so that clients do not come in crowds. */
  jitter = 1;

  /** @param {string} url @param {boolean} isConfigured */
  constructor(url, isConfigured) {
    this.url = url;
    this.isConfigured = isConfigured;
  }

  /** @param {number} now @param {() => number} random @param {number} retryAfter */
  failed(now, random, retryAfter) {
    this.suspect();
    this.notBefore = now + backoff(++this.failures, random, retryAfter);
    this.earliest = retryAfter > 0 ? this.notBefore : Math.min(this.notBefore, now + HURRIED_PAUSE);
  }

  suspect() {
    this.healthySince = undefined;
    this.distance.failed();
  }

  /** @param {number} now @param {number} duration */
  isStable(now, duration) {
    return this.healthySince !== undefined && now - this.healthySince >= duration && this.notBefore <= now;
  }
}

module.exports = { Candidate };
