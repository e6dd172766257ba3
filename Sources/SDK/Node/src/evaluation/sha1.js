"use strict";

// SHA-1 (FIPS 180-4), for the buckets of imported flags. Edge runtimes have only an asynchronous one.

const { toBytes } = require("../utf8");
const { rotate } = require("./murmur3");

const schedule = new Int32Array(80);

/**
 * Returns the first 60 bits of the hash.
 *
 * @param {string} text
 */
function sha1Prefix(text) {
  const bytes = toBytes(text);
  const { length } = bytes;
  const state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  for (let start = 0; start <= length + 8; start += 64) {
    schedule.fill(0, 0, 16);
    for (let at = start; at <= length && at < start + 64; at++) {
      schedule[(at - start) >> 2] |= (at < length ? bytes[at] : 0x80) << (24 - 8 * (at & 3));
    }
    if (start + 64 > length + 8) schedule.set([length >>> 29, length << 3], 14);
    compress(state);
  }
  return (BigInt(state[0] >>> 0) << 28n) | BigInt(state[1] >>> 4);
}

/** @param {number[]} state Takes in the block at the start of the schedule. */
function compress(state) {
  let [a, b, c, d, e] = state.map((word) => word | 0);
  for (let t = 0; t < 80; t++) {
    if (t >= 16) schedule[t] = rotate(schedule[t - 3] ^ schedule[t - 8] ^ schedule[t - 14] ^ schedule[t - 16], 1);
    const sum = (rotate(a, 5) + mix(t, b, c, d) + e + schedule[t]) | 0;
    e = d;
    d = c;
    c = rotate(b, 30);
    b = a;
    a = sum;
  }
  [a, b, c, d, e].forEach((word, index) => (state[index] = (state[index] + word) | 0));
}

/** @type {(round: number, b: number, c: number, d: number) => number} The round's function plus its constant. */
function mix(round, b, c, d) {
  if (round < 20) return ((b & c) | (~b & d)) + 0x5a827999;
  if (round < 40) return (b ^ c ^ d) + 0x6ed9eba1;
  if (round < 60) return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
  return (b ^ c ^ d) + 0xca62c1d6;
}

module.exports = { sha1Prefix };
