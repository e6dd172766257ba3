"use strict";

const { PassThrough } = require("node:stream");
const { constants, createGunzip } = require("node:zlib");
const { BanderaError } = require("../errors");
const { after } = require("../timers");
const { EventParser } = require("./parser");
const { Receiver } = require("./receiver");

const CONNECT_TIMEOUT = 3000;
const SILENCE_MAX = 5000;
/** Nodes that send no `hello` and no heartbeats send a comment every 10 to 20 seconds. */
const SILENCE_MAX_WITHOUT_HEARTBEATS = 25_000;

/** One request for the events of a node. */
class Stream {
  /** The token that opened the stream. Its acknowledgements need the same one. */
  token = "";
  #abort = new AbortController();
  /** @type {NodeJS.Timeout | undefined} */
  #watchdog;
  #chunks = 0;

  /** @param {string} url */
  constructor(url) {
    this.url = url;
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
          if (signal.aborted) throw signal.reason;
          if (isFirst && event.name !== "hello") this.#expectBytes(SILENCE_MAX_WITHOUT_HEARTBEATS);
          isFirst = false;
          const message = receiver.receive(event);
          if (message) onMessage(message);
        }
      }
    } finally {
      this.close();
    }
  }

  close(reason = new BanderaError("shutDown", "the stream is closed")) {
    clearTimeout(this.#watchdog);
    this.#abort.abort(reason);
  }

  /**
   * @param {import("../connection/transport").Transport} transport
   * @param {string | undefined} eventId
   */
  async #open(transport, eventId) {
    const { signal } = this.#abort;
    const timedOut = () => this.close(new BanderaError("unavailable", `no answer within ${CONNECT_TIMEOUT} ms`));
    this.#watchdog = after(CONNECT_TIMEOUT, timedOut);
    this.token = await transport.tokens.renew(signal);
    const response = await transport.openEvents(this.url, { token: this.token, eventId, signal });
    this.#expectBytes(SILENCE_MAX);

    const isCompressed = response.headers["content-encoding"] === "gzip";
    const body = isCompressed ? createGunzip({ finishFlush: constants.Z_SYNC_FLUSH }) : new PassThrough();
    // Unlike `pipeline`, this delivers the events that arrived before the connection broke.
    response.pipe(body, { end: false });
    response.on("close", () => body.end());
    response.on("data", () => {
      this.#chunks++;
      this.#watchdog?.refresh();
    });
    signal.addEventListener("abort", () => body.on("error", () => {}).destroy(signal.reason), { once: true });
    return body;
  }

  /** @param {number} silenceMax */
  #expectBytes(silenceMax) {
    clearTimeout(this.#watchdog);
    this.#watchdog = after(silenceMax, () => {
      // If the program has blocked the event loop, bytes may be waiting. An immediate runs after they were read.
      const chunks = this.#chunks;
      setImmediate(() => {
        if (this.#chunks === chunks) this.close(new BanderaError("timedOut", `silent for ${silenceMax} ms`));
      });
    });
  }
}

module.exports = { Stream };
