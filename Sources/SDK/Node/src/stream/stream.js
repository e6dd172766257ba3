"use strict";

const { PassThrough } = require("../builtins").stream;
const { constants, createGunzip } = require("../builtins").zlib;
const { Stopwatch } = require("../clock");
const { BanderaError } = require("../errors");
const { after } = require("../timers");
const { EventParser } = require("./parser");
const { Receiver } = require("./receiver");

const CONNECT_TIMEOUT = 3000;
const SILENCE_MAX = 5000;
/** Nodes that send no `hello` and no heartbeats send a comment every 10 to 20 seconds. */
const SILENCE_MAX_WITHOUT_HEARTBEATS = 25_000;

/** The end of a stream through no fault of its node. */
class Abandoned extends BanderaError {}

/** One request for the events of a node. */
class Stream {
  /** The token that opened the stream. Its acknowledgements need the same one. */
  token = "";
  /** The age of the last sign of life. */
  heard = new Stopwatch();
  #silenceMax = SILENCE_MAX;
  /** Until the first update, bytes count as life, because a snapshot can be slow. */
  #needsEvents = false;
  #abort = new AbortController();
  /** @type {NodeJS.Timeout | undefined} */
  #watchdog;
  #agent;
  #isClosed = false;

  /** @param {string} url @param {import("node:http").Agent} [agent] A standby, which ends with the stream. */
  constructor(url, agent) {
    this.url = url;
    this.#agent = agent;
  }

  /** Closes the stream if it was silent for too long, and returns whether it is open. */
  check() {
    if (this.#isClosed) return false;
    const { elapsed } = this.heard;
    // Only a process that did not run notices so late.
    if (elapsed >= this.#silenceMax + SILENCE_MAX) this.abandon();
    else if (elapsed >= this.#silenceMax) this.close(new BanderaError("timedOut", `silent for ${this.#silenceMax} ms`));
    return !this.#isClosed;
  }

  /**
   * Connects, and calls back with each message. Resolves when the node ends the stream.
   *
   * @param {import("../connection/transport").Transport} transport
   * @param {import("../evaluation/ruleset").Ruleset | undefined} base The ruleset to resume, or none for a snapshot.
   * @param {(message: import("./receiver").Message) => void} onMessage
   */
  async read(transport, base, onMessage) {
    const eventId = base?.eventId;
    const { signal } = this.#abort;
    const parser = new EventParser();
    const receiver = new Receiver(transport.environment, eventId !== undefined, base?.segments);
    let isFirst = true;
    try {
      for await (const bytes of await this.#open(transport, eventId)) {
        for (const event of parser.parse(bytes)) {
          this.#hear();
          if (signal.aborted) throw signal.reason;
          if (isFirst && event.name !== "hello") this.#silenceMax = SILENCE_MAX_WITHOUT_HEARTBEATS;
          isFirst = false;
          const message = receiver.receive(event);
          this.#needsEvents ||= message?.type === "update" && this.#silenceMax === SILENCE_MAX;
          if (message) onMessage(message);
        }
      }
    } finally {
      this.close();
    }
  }

  close(reason = new BanderaError("shutDown", "the stream is closed")) {
    this.#isClosed = true;
    clearTimeout(this.#watchdog);
    this.#abort.abort(reason);
    this.#agent?.destroy();
  }

  abandon() {
    this.close(new Abandoned("unavailable", "the client has given up the stream"));
  }

  /**
   * @param {import("../connection/transport").Transport} transport
   * @param {string | undefined} eventId
   */
  async #open(transport, eventId) {
    const { signal } = this.#abort;
    const timedOut = () => this.close(new BanderaError("unavailable", `no answer within ${CONNECT_TIMEOUT} ms`));
    this.#watchdog = after(CONNECT_TIMEOUT, () => this.check() && timedOut());
    this.token = await transport.tokens.renew(signal);
    const response = await transport.openEvents(this.url, { token: this.token, eventId, signal, agent: this.#agent });
    this.#hear();
    this.#watch();
    if (signal.aborted) throw signal.reason;

    const isCompressed = response.headers["content-encoding"] === "gzip";
    const body = isCompressed ? createGunzip({ finishFlush: constants.Z_SYNC_FLUSH }) : new PassThrough();
    // Unlike `pipeline`, this delivers the events that arrived before the connection broke.
    response.pipe(body, { end: false });
    response.on("close", () => body.end());
    response.on("data", () => this.#needsEvents || this.#hear());
    signal.addEventListener("abort", () => body.on("error", () => {}).destroy(signal.reason), { once: true });
    return body;
  }

  /** Bytes that have waited in the socket of a frozen process prove nothing, so they cannot end a silence. */
  #hear() {
    if (this.check()) this.heard = new Stopwatch();
  }

  #watch() {
    clearTimeout(this.#watchdog);
    if (this.check()) this.#watchdog = after(this.#silenceMax - this.heard.elapsed, () => this.#watch());
  }
}

module.exports = { Abandoned, SILENCE_MAX, Stream };
