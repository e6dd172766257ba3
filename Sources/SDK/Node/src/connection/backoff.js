"use strict";

const BACKOFF_MIN = 50;
const BACKOFF_MAX = 5000;

/**
 * Returns the wait after some failures in a row. Jitter takes up to half, so that clients do not return together.
 *
 * @param {number} failures
 * @param {() => number} random
 * @param {number} retryAfter The wait that the node has asked for.
 */
function backoff(failures, random = Math.random, retryAfter = 0) {
  const jitter = random() / 2;
  return Math.max(Math.min(BACKOFF_MIN * 2 ** (failures - 1), BACKOFF_MAX) * (1 - jitter), retryAfter * (1 + jitter));
}

/** @type {(range: number[], random?: () => number) => number} Returns a random delay between two bounds. */
function jittered([min, max], random = Math.random) {
  return min + random() * (max - min);
}

module.exports = { BACKOFF_MAX, BACKOFF_MIN, backoff, jittered };
