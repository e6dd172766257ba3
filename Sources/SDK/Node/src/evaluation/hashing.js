"use strict";

const { byteLength } = require("../utf8");
const { Murmur3 } = require("./murmur3");
const { sha1Prefix } = require("./sha1");

/** @typedef {import("../../types").Hashing} Hashing */
/** @typedef {(unit: string) => number} Hash */

const BUCKETS = 100_000;
/** The header of a CBOR array with two elements. */
const CBOR_PAIR = 0x82;

/**
 * Converts a percentage to a number of buckets.
 *
 * @param {number} percent
 */
function toBuckets(percent) {
  return Math.round(percent * 1000);
}

/**
 * Compiles a function from a unit to its bucket. Returns `undefined` for an unknown algorithm.
 *
 * @param {Hashing | undefined} hashing
 * @returns {Hash | undefined}
 */
function compileHashing(hashing) {
  const positions = hashing?.positions || BUCKETS;
  const position = hashing && positions <= BUCKETS ? compilePosition(hashing, positions) : undefined;
  if (!position || positions === BUCKETS) return position;
  return (unit) => Math.floor((position(unit) * BUCKETS) / positions);
}

/**
 * Products stay below 2 ** 53, so doubles compute them exactly.
 *
 * @param {Hashing} hashing
 * @param {number} positions
 * @returns {Hash | undefined}
 */
function compilePosition(hashing, positions) {
  const prefix = hashing.prefix ?? "";
  const suffix = hashing.suffix ?? "";
  const seed = hashing.seed ?? 0;
  const prefixed = new Murmur3(seed).addText(prefix);
  /** @type {Hash} */
  const murmur3 = (unit) => prefixed.copy().addText(unit).addText(suffix).digest();
  const scale = (/** @type {number} */ hash) => Math.floor((hash * positions) / 2 ** 32);

  switch (hashing.algorithm) {
    case "murmur3":
      return (unit) => scale(murmur3(unit));
    case "murmur3_modulo":
      return (unit) => murmur3(unit) % positions;
    case "murmur3_signed":
      return (unit) => Math.min(Math.floor((Math.abs(murmur3(unit) | 0) * positions) / (2 ** 31 - 1)), positions - 1);
    case "murmur3_cbor":
      return (unit) => scale(addCBOR(new Murmur3(seed), prefix + unit + suffix).digest());
    case "murmur3_cbor_pair":
      return (unit) => scale(addCBOR(addCBOR(new Murmur3(seed).addBytes([CBOR_PAIR]), prefix), unit + suffix).digest());
    case "sha1":
      return (unit) => Number((sha1Prefix(prefix + unit + suffix) * BigInt(positions)) >> 60n);
    case "fnv1a":
      return (unit) => fnv1a(prefix + unit + suffix) % positions;
    case "fnv1a_twice":
      return (unit) => fnv1a(String(fnv1a(prefix + unit + suffix))) % positions;
    default:
      return undefined;
  }
}

/** @param {Murmur3} hash @param {string} text */
function addCBOR(hash, text) {
  return hash.addBytes(textHeader(byteLength(text))).addText(text);
}

/**
 * Returns the shortest header of a CBOR text string (RFC 8949, section 3).
 *
 * @param {number} length
 */
function textHeader(length) {
  if (length < 24) return [0x60 + length];
  if (length < 2 ** 8) return [0x78, length];
  if (length < 2 ** 16) return [0x79, length >>> 8, length & 0xff];
  return [0x7a, length >>> 24, (length >>> 16) & 0xff, (length >>> 8) & 0xff, length & 0xff];
}

/** @param {string} text */
function fnv1a(text) {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash >>> 0;
}

module.exports = { BUCKETS, compileHashing, toBuckets };
