"use strict";

const { toText } = require("./values");

/** @typedef {{ numbers: string[], prerelease: string[] }} Version Numbers stay digits, since they can have any size. */

const BYTES_MAX = 256;
const VERSION = /^([vV]?)(\d+)(?:\.(\d+)(?:\.(\d+))?)?(?:-([\dA-Za-z.-]+))?(?:\+[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?$/;
const EMPTY_OR_LEADING_ZERO = /^(?:0\d+)?$/;
const DIGITS = /^\d+$/;

/**
 * Parses a version of SemVer 2.0.
 *
 * @param {unknown} value
 * @param {boolean} isLenient Whether to accept a number, a leading `v`, and fewer than three numbers.
 * @returns {Version | undefined}
 */
function toVersion(value, isLenient) {
  const text = isLenient ? toText(value) : value;
  const match = typeof text === "string" && text.length <= BYTES_MAX && VERSION.exec(text);
  if (!match) return undefined;
  const [, prefix, major, minor, patch, suffix] = match;
  if (!isLenient && (prefix !== "" || patch === undefined)) return undefined;
  const numbers = [major, minor ?? "0", patch ?? "0"];
  const prerelease = suffix?.split(".") ?? [];
  return numbers.some(isInvalid) || prerelease.some(isInvalid) ? undefined : { numbers, prerelease };
}

/** @param {string} identifier */
function isInvalid(identifier) {
  return EMPTY_OR_LEADING_ZERO.test(identifier);
}

/**
 * Returns a negative number, zero or a positive number, by precedence.
 *
 * @param {Version} one
 * @param {Version} other
 */
function compareVersions(one, other) {
  return compareLists(one.numbers, other.numbers)
    || Number(one.prerelease.length === 0) - Number(other.prerelease.length === 0)
    || compareLists(one.prerelease, other.prerelease);
}

/** @param {string[]} one @param {string[]} other */
function compareLists(one, other) {
  for (let index = 0; index < one.length && index < other.length; index++) {
    if (one[index] !== other[index]) return precedes(one[index], other[index]) ? -1 : 1;
  }
  return one.length - other.length;
}

/** @param {string} one @param {string} other */
function precedes(one, other) {
  const isNumber = DIGITS.test(one);
  if (isNumber !== DIGITS.test(other)) return isNumber;
  return isNumber && one.length !== other.length ? one.length < other.length : one < other;
}

module.exports = { compareVersions, toVersion };
