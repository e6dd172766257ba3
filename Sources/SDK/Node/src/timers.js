"use strict";

/** Node.js treats a longer delay as 1 ms. */
const DELAY_MAX = 2 ** 31 - 1;

/** @param {number} delay */
function clamp(delay) {
  return Math.min(Math.max(Math.ceil(delay), 0), DELAY_MAX);
}

/**
 * Starts a timer that does not keep the process alive.
 *
 * @param {number} delay
 * @param {() => void} callback
 */
function after(delay, callback) {
  return setTimeout(callback, clamp(delay)).unref();
}

/**
 * Settles like a promise, or rejects when a timeout has passed. The process stays alive until then.
 *
 * @template T
 * @param {number} timeout
 * @param {Promise<T>} promise
 * @param {() => Error} makeError
 * @returns {Promise<T>}
 */
function within(timeout, promise, makeError) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(makeError()), clamp(timeout));
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Settles like a promise, or rejects when a signal aborts.
 *
 * @template T
 * @param {AbortSignal} signal
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
function unlessAborted(signal, promise) {
  return new Promise((resolve, reject) => {
    if (signal.aborted) reject(signal.reason);
    signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    promise.then(resolve, reject);
  });
}

module.exports = { after, unlessAborted, within };
