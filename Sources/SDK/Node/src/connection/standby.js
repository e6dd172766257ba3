"use strict";

const { after } = require("../timers");
const { jittered } = require("./backoff");
const { idleSocketsOf } = require("./transport");

const DELAYS = { first: [5000, 10_000], replacement: [30_000, 60_000] };
const SECONDS_MAX = 3600;

/** An idle connection to the next choice of node, so that the clients of a lost node need no handshake to resume. */
class Standby {
  #transport;
  #choose;
  #delays;
  /** @type {{ url: string, agent: import("node:http").Agent, socket?: import("node:net").Socket } | undefined} */
  #line;
  /** @type {NodeJS.Timeout | undefined} Set from `start` to `stop`. */
  #timer;

  /**
   * @param {import("./transport").Transport} transport
   * @param {() => string | undefined} choose Returns the URL of the next choice.
   */
  constructor(transport, choose, delays = DELAYS) {
    this.#transport = transport;
    this.#choose = choose;
    this.#delays = delays;
  }

  /** The node of the connection, if it is ready for a request. */
  get url() {
    return this.#line && idleSocketsOf(this.#line.agent).length > 0 ? this.#line.url : undefined;
  }

  /** Opens the connection soon after a pause, unless that has begun. */
  start(pause = 0) {
    if (!this.#timer) this.#renewAfter(pause + jittered(this.#delays.first));
  }

  stop() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#disconnect();
  }

  /**
   * Hands over the agent and stops, if the connection leads to this node.
   *
   * @param {string} url
   */
  take(url) {
    if (url !== this.url) return undefined;
    const agent = this.#line?.agent;
    this.#line = undefined;
    this.stop();
    return agent;
  }

  async #renew() {
    const url = this.#choose();
    if (url === undefined) return this.#replaceLater();
    if (url !== this.#line?.url) this.#disconnect();
    const line = (this.#line ??= { url, agent: this.#transport.createAgent(url) });
    const seconds = await this.#transport.standBy(url, line.agent).catch(() => 0);
    // The socket returns to its agent after the end of the response.
    await new Promise((resolve) => setImmediate(() => resolve(undefined)));
    if (line !== this.#line) return;
    const [socket] = idleSocketsOf(line.agent);
    if (seconds < 1 || !socket) return this.#replaceLater();
    if (socket !== line.socket) socket.once("close", () => line === this.#line && this.#replaceLater());
    line.socket = socket;
    this.#renewAfter(Math.min(seconds, SECONDS_MAX) * jittered([400, 500]));
  }

  #replaceLater() {
    this.#disconnect();
    this.#renewAfter(jittered(this.#delays.replacement));
  }

  /** @param {number} delay */
  #renewAfter(delay) {
    clearTimeout(this.#timer);
    this.#timer = after(delay, () => this.#renew());
  }

  #disconnect() {
    this.#line?.agent.destroy();
    this.#line = undefined;
  }
}

module.exports = { Standby };
