"use strict";

const { truncate } = require("../utf8");
const { OTHERS } = require("./counts");

/** A report takes 200 rows, and each of the six error codes can need one for the other flags. */
const NAMED_ROWS_MAX = 194;
const KEY_BYTES_MAX = 128;

/** Counts failed evaluations by flag and error code. */
class Failures {
  /** @type {Map<string, { flag: string, code: string, count: number }>} */
  #rows = new Map();

  get rows() {
    return this.#rows.values();
  }

  /** @param {unknown} key @param {string} code */
  add(key, code) {
    let flag = nameOf(key);
    if (this.#rows.size >= NAMED_ROWS_MAX && !this.#rows.has(code + flag)) flag = OTHERS;
    const row = this.#rows.get(code + flag);
    if (row) row.count++;
    else this.#rows.set(code + flag, { flag, code, count: 1 });
  }
}

/** @type {(key: unknown) => string} Names anything that was passed as a flag's key. */
function nameOf(key) {
  return typeof key === "string" && key !== "" ? truncate(key, KEY_BYTES_MAX) : "(no key)";
}

module.exports = { Failures, nameOf };
