"use strict";

const { toBytes } = require("../utf8");

/** An incremental MurmurHash3 x86_32, so that a flag hashes its salt only once. */
class Murmur3 {
  #hash;
  /** The bytes of an incomplete block, little-endian. */
  #tail = 0;
  #length = 0;

  /** @param {number} seed */
  constructor(seed) {
    this.#hash = seed | 0;
  }

  copy() {
    const copy = new Murmur3(this.#hash);
    copy.#tail = this.#tail;
    copy.#length = this.#length;
    return copy;
  }

  /** @param {number} byte */
  addByte(byte) {
    this.#tail |= byte << (8 * (this.#length & 3));
    if ((++this.#length & 3) !== 0) return;
    this.#hash = (Math.imul(rotate(this.#hash ^ scramble(this.#tail), 13), 5) + 0xe6546b64) | 0;
    this.#tail = 0;
  }

  /**
   * Adds a string in UTF-8. Only a string that is not ASCII needs a buffer.
   *
   * @param {string} text
   */
  addText(text) {
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      if (code >= 0x80) return this.addBytes(toBytes(text.slice(index)));
      this.addByte(code);
    }
    return this;
  }

  /** @param {Iterable<number>} bytes */
  addBytes(bytes) {
    for (const byte of bytes) this.addByte(byte);
    return this;
  }

  /** Returns the hash as an unsigned integer. */
  digest() {
    let hash = this.#hash ^ scramble(this.#tail) ^ this.#length;
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    return (hash ^ (hash >>> 16)) >>> 0;
  }
}

/** @param {number} block */
function scramble(block) {
  return Math.imul(rotate(Math.imul(block, 0xcc9e2d51), 15), 0x1b873593);
}

/** @param {number} word @param {number} bits */
function rotate(word, bits) {
  return (word << bits) | (word >>> (32 - bits));
}

module.exports = { Murmur3, rotate };
