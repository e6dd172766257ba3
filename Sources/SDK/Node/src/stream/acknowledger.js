"use strict";

const { backoff, jittered } = require("../connection/backoff");
const { after } = require("../timers");

/** @typedef {{ revision: number, delay_ms: number, wanted?: number, leaving?: true }} Acknowledgement */

const INTERVAL = 1000;
const SIGN_OF_LIFE = [20_000, 30_000];
const REPEATED_STATUSES = [408, 421, 429];

/** Tells the cluster which revision evaluations include: at once if somebody may wait, or once a second. */
class Acknowledger {
  #send;
  #revision = -1;
  #acknowledged = -1;
  /** The revision of the last urgent change. */
  #urgent = -1;
  /** @type {number | undefined} */
  #wanted;
  #isPrompt = false;
  #isSending = false;
  #isClosed = false;
  #sentAt = -Infinity;
  /** Failures in a row. */
  #failures = 0;
  #retryAt = 0;
  #signOfLifeAt = 0;
  #quietUntil = -Infinity;
  /** @type {number | undefined} The time of the oldest change that is not acknowledged. */
  #changedAt;
  /** @type {NodeJS.Timeout | undefined} */
  #timer;

  /** @param {(acknowledgement: Acknowledgement, followsFailure: boolean) => Promise<{ status: number }>} send */
  constructor(send) {
    this.#send = send;
  }

  /** Whether a rollback may be waiting for this client. */
  get isAwaited() {
    return this.#urgent > this.#acknowledged;
  }

  /** @param {import("./receiver").Update} update */
  applied({ revision, snapshot, changes, isUrgent }) {
    if (changes.length > 0) this.#changedAt ??= performance.now();
    if (isUrgent) this.#urgent = revision;
    this.#isPrompt ||= isUrgent || snapshot !== undefined;
    this.#revision = revision;
    this.#schedule();
  }

  /** @param {number | undefined} revision The revision to ask a bookmark for, as long as a caller waits. */
  want(revision) {
    if (revision === this.#wanted) return;
    this.#wanted = revision;
    this.#isPrompt ||= revision !== undefined;
    this.#schedule();
  }

  /** @param {number} time Routine acknowledgements wait until then. */
  postpone(time) {
    this.#quietUntil = time;
    this.#schedule();
  }

  /** Sends the last acknowledgement. Never rejects. */
  async leave() {
    if (this.#isClosed) return;
    this.close();
    await this.#post({ revision: Math.max(this.#revision, 0), delay_ms: 0, leaving: true });
  }

  close() {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #schedule() {
    clearTimeout(this.#timer);
    if (this.#isClosed || this.#isSending || this.#revision < 0) return;
    // Building a request takes longer than calling the listeners of the change, so they go first.
    this.#timer = after(this.#dueAt - performance.now(), () => this.#acknowledge());
  }

  get #dueAt() {
    if (this.#isPrompt) return -Infinity;
    if (this.#failures > 0) return this.#retryAt;
    const routine = Math.max(this.#sentAt + INTERVAL, this.#quietUntil);
    return this.#revision !== this.#acknowledged || this.#wanted !== undefined ? routine : this.#signOfLifeAt;
  }

  async #acknowledge() {
    const revision = this.#revision;
    const changedAt = this.#changedAt;
    const failures = this.#isPrompt ? 0 : this.#failures;
    this.#isSending = true;
    this.#isPrompt = false;
    this.#changedAt = undefined;
    this.#sentAt = performance.now();
    this.#signOfLifeAt = this.#sentAt + jittered(SIGN_OF_LIFE);
    const delay = Math.floor(this.#sentAt - (changedAt ?? this.#sentAt));
    if (await this.#post({ revision, delay_ms: delay, wanted: this.#wanted })) {
      this.#failures = 0;
      this.#acknowledged = revision;
    } else {
      this.#failures = failures + 1;
      this.#retryAt = performance.now() + backoff(this.#failures);
      this.#changedAt = changedAt ?? this.#changedAt;
    }
    this.#isSending = false;
    this.#schedule();
  }

  /** @type {(acknowledgement: Acknowledgement) => Promise<boolean>} Resolves with `false` if a repetition can help. */
  #post(acknowledgement) {
    return this.#send(acknowledgement, this.#failures > 0)
      .then(({ status }) => status < 500 && !REPEATED_STATUSES.includes(status), () => false);
  }
}

module.exports = { Acknowledger };
