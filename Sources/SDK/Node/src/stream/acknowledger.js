"use strict";

const { after } = require("../timers");

const INTERVAL = 1000;
const PAUSE_MAX = 60_000;
/** Behind a load balancer, a request can reach other nodes than that of the stream. */
const ATTEMPTS_MAX = 17;

/** Tells the node of a stream which revision evaluations include: at once if somebody may wait, or once a second. */
class Acknowledger {
  #send;
  #revision = -1;
  #acknowledged = -1;
  #isPrompt = false;
  #isSending = false;
  #isClosed = false;
  #sentAt = -Infinity;
  /** Failures in a row. Each doubles the interval. */
  #failures = 0;
  /** @type {number | undefined} The time of the oldest change that is not acknowledged. */
  #changedAt;
  /** @type {NodeJS.Timeout | undefined} */
  #timer;

  /** @param {(acknowledgement: { revision: number, delay_ms: number }) => Promise<{ status: number }>} send */
  constructor(send) {
    this.#send = send;
  }

  /** @param {import("./receiver").Update} update */
  applied({ revision, snapshot, changes, isUrgent }) {
    if (snapshot) this.#acknowledged = -1;
    if (changes.length > 0) this.#changedAt ??= performance.now();
    this.#isPrompt ||= isUrgent || this.#revision < 0 || snapshot !== undefined;
    this.#revision = revision;
    this.#schedule();
  }

  close() {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #schedule() {
    clearTimeout(this.#timer);
    if (this.#isClosed || this.#isSending || this.#revision === this.#acknowledged) return;
    const pause = Math.min(INTERVAL * 2 ** Math.max(this.#failures - 1, 0), PAUSE_MAX);
    const delay = this.#isPrompt ? 0 : this.#sentAt + pause - performance.now();
    // Building a request takes longer than calling the listeners of the change, so they go first.
    this.#timer = after(delay, () => this.#acknowledge());
  }

  async #acknowledge() {
    const revision = this.#revision;
    const changedAt = this.#changedAt;
    this.#isSending = true;
    this.#isPrompt = false;
    this.#changedAt = undefined;
    this.#sentAt = performance.now();
    let status = 421;
    for (let attempt = 0; status === 421 && attempt < ATTEMPTS_MAX && !this.#isClosed; attempt++) {
      const delay = changedAt === undefined ? 0 : Math.floor(performance.now() - changedAt);
      ({ status } = await this.#send({ revision, delay_ms: delay }).catch(() => ({ status: 503 })));
    }
    this.#failures = status === 421 || status >= 500 ? this.#failures + 1 : 0;
    if (this.#failures === 0) this.#acknowledged = revision;
    this.#isSending = false;
    this.#schedule();
  }
}

module.exports = { Acknowledger };
