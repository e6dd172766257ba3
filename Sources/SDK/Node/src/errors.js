"use strict";

class BanderaError extends Error {
  /**
   * @param {import("../types").BanderaError["code"]} code
   * @param {string} message
   * @param {{ cause?: unknown }} [options]
   */
  constructor(code, message, options) {
    super(message, options);
    this.code = code;
  }
}
BanderaError.prototype.name = "BanderaError";

/**
 * Describes anything that was thrown.
 *
 * @param {any} thrown
 * @returns {string}
 */
function messageOf(thrown) {
  // The error of a host name with several addresses has only a code.
  return String(thrown?.message || thrown?.errorMessage || thrown?.code || thrown);
}

function closed() {
  return new BanderaError("shutDown", "the client is closed");
}

module.exports = { BanderaError, closed, messageOf };
