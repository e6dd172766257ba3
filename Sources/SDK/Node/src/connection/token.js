"use strict";

const { BanderaError, messageOf } = require("../errors");
const { unlessAborted } = require("../timers");

const TOKEN = /^[\x21-\x7e]{1,8192}$/;

/** @param {unknown} text */
function parseToken(text) {
  const token = typeof text === "string" ? text.trim() : "";
  if (!TOKEN.test(token)) throw new Error("a token is one word of up to 8,192 ASCII characters");
  return token;
}

/** The client's token, which can change while the program runs. */
class TokenSource {
  /** @type {() => unknown} */
  #read;
  /** @type {string | undefined} */
  #latest;

  /** @param {import("../../types").Options["token"]} token */
  constructor(token) {
    this.#read = typeof token === "function" ? token : () => token;
  }

  /** @param {AbortSignal} signal */
  async current(signal) {
    return this.#latest ?? this.renew(signal);
  }

  /** @param {AbortSignal} signal */
  async renew(signal) {
    try {
      return (this.#latest = parseToken(await unlessAborted(signal, Promise.resolve().then(() => this.#read()))));
    } catch (error) {
      throw new BanderaError("unavailable", `cannot read the token: ${messageOf(error)}`);
    }
  }

  /** Makes the next request read the token again. */
  forget() {
    this.#latest = undefined;
  }
}

module.exports = { TokenSource, parseToken };
