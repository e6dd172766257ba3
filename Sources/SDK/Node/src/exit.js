"use strict";

/** @type {Set<() => void>} One listener serves all clients, since Node.js warns of more than ten. */
const callbacks = new Set();

function callAll() {
  for (const callback of callbacks) callback();
}

/**
 * Calls back whenever the process has run out of work. Returns a function that ends this.
 *
 * @param {() => void} callback
 */
function beforeExit(callback) {
  if (callbacks.size === 0) process.on("beforeExit", callAll);
  callbacks.add(callback);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size === 0) process.off("beforeExit", callAll);
  };
}

module.exports = { beforeExit };
