"use strict";

const encoder = new TextEncoder();

/** @type {(text: string) => Uint8Array} A `Buffer` is several times faster, but edge runtimes lack it. */
const toBytes = typeof Buffer !== "undefined" ? (text) => Buffer.from(text) : (text) => encoder.encode(text);
/** @type {(text: string) => number} */
const byteLength = typeof Buffer !== "undefined" ? Buffer.byteLength : (text) => toBytes(text).length;

/**
 * Cuts a string to a size, between two characters. The result is valid Unicode.
 *
 * @param {string} text @param {number} bytes
 */
function truncate(text, bytes) {
  if (text.length <= bytes && byteLength(text) === text.length) return text;
  return new TextDecoder().decode(toBytes(text.slice(0, bytes)).subarray(0, bytes), { stream: true });
}

module.exports = { byteLength, toBytes, truncate };
