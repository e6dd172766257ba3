"use strict";

const { BanderaError, messageOf } = require("../errors");
const { readText } = require("../files/read");
const { unlessAborted } = require("../timers");

const TOKEN = /^[\x21-\x7e]{1,8192}$/;

/** @param {unknown} text */
function parseToken(text) {
  const token = typeof text === "string" ? text.trim() : "";
  if (!TOKEN.test(token)) throw new Error("a token is one word of up to 8,192 ASCII characters");
  return token;
}

/** @param {string} path No error has it, because it can be a token in the wrong variable. */
function readTokenFile(path) {
  try {
    return readText(path);
  } catch (error) {
    throw new Error(messageOf(error).replace(/, \w+ '.*/s, ""));
  }
}

/** The client's token, which can change while the program runs. */
class TokenSource {
  /** @type {() => unknown} */
  #read;
  /** @type {string | undefined} */
  #latest;

  /** @param {Pick<import("../../types").Options, "token" | "tokenFile">} options */
  constructor({ token, tokenFile }) {
    if (tokenFile !== undefined) this.#read = () => readTokenFile(tokenFile);
    else this.#read = typeof token === "function" ? token : () => token;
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

module.exports = { TokenSource, parseToken, readTokenFile };
