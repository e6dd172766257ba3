"use strict";

const BACKOFF_MIN = 50;
const BACKOFF_MAX = 5000;

/**
 * Returns the wait after some failures in a row. Jitter takes up to half, so that clients do not return together.
 *
 * @param {number} failures
 * @param {() => number} random
 */
function backoff(failures, random = Math.random) {
  return Math.min(BACKOFF_MIN * 2 ** (failures - 1), BACKOFF_MAX) * (1 - random() / 2);
}

module.exports = { BACKOFF_MAX, BACKOFF_MIN, backoff };
