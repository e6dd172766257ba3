"use strict";

const { backoff } = require("../connection/backoff");
const { errorOf, toBanderaError } = require("../connection/transport");
const { BanderaError } = require("../errors");
const { after, within } = require("../timers");
const { toReports } = require("./reports");

const TICK = 500;
const INTERVAL = 5000;

/**
 * Sends the recorder's batches, one report at a time.
 *
 * While a report is repeated, new events add up in the next batch. So memory is bounded by two batches.
 */
class Reporter {
  /** The number of evaluations and events that nodes have accepted. */
  reported = 0;
  #recorder;
  #transport;
  #connection;
  #notifier;
  #timer;
  #takenAt = performance.now();
  /** @type {Promise<BanderaError | undefined> | undefined} The batch in flight. Resolves with its rejection, if any. */
  #sending;
  /** @type {Promise<BanderaError | undefined> | undefined} The batch that a flush has queued behind that one. */
  #queued;
  /** Whether a flush has timed out since the last report was delivered. */
  #isStuck = false;
  #cause = "";
  #endPause = () => {};
  #isClosed = false;

  /**
   * @param {import("./recorder").UsageRecorder} recorder
   * @param {Pick<import("../connection/transport").Transport, "post">} transport
   * @param {{ urls: string[] }} connection
   * @param {import("../notifier").Notifier} notifier
   */
  constructor(recorder, transport, connection, notifier) {
    this.#recorder = recorder;
    this.#transport = transport;
    this.#connection = connection;
    this.#notifier = notifier;
    this.#timer = setInterval(() => this.#tick(), TICK).unref();
  }

  /** Whether something is unsent, and no flush has waited for it in vain. */
  get hasNews() {
    return !this.#isStuck && (this.#sending !== undefined || !this.#recorder.isEmpty);
  }

  /** @param {number} timeout */
  async flush(timeout) {
    if (this.#isClosed) throw closed();
    this.#endPause();
    const rejection = await within(timeout, this.#sendAll(), () => {
      this.#isStuck = true;
      return new BanderaError("timedOut", `no node took the report within ${timeout} ms${this.#cause}`);
    });
    if (rejection) throw rejection;
  }

  close() {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#endPause();
  }

  #tick() {
    const { observations, usage } = this.#recorder.batch;
    const isDue = !observations.isEmpty || usage.isHalfFull || performance.now() - this.#takenAt >= INTERVAL;
    if (isDue && !this.#sending) void this.#sendAll();
  }

  /** @returns {Promise<BanderaError | undefined>} */
  async #sendAll() {
    if (this.#sending) {
      return (this.#queued ??= this.#sending.then(async (rejection) => {
        this.#queued = undefined;
        return (await this.#sendAll()) ?? rejection;
      }));
    }
    if (this.#recorder.isEmpty) return undefined;
    this.#takenAt = performance.now();
    return (this.#sending = this.#sendBatch(this.#recorder.take()).finally(() => (this.#sending = undefined)));
  }

  /** @param {import("./recorder").Batch} batch */
  async #sendBatch(batch) {
    let rejection;
    for (const report of toReports(batch)) {
      if (this.#isClosed) return closed();
      rejection = (await this.#deliver(report)) ?? rejection;
    }
    return rejection;
  }

  /**
   * Sends a report, unchanged and to each node in turn, until one accepts or rejects it.
   *
   * @param {import("./reports").Report} report
   */
  async #deliver(report) {
    for (let failures = 0; !this.#isClosed; failures++) {
      const { urls } = this.#connection;
      const url = urls[failures % urls.length];
      const answer = await this.#transport.post(url, "reports", report.body).catch(toBanderaError);
      if (!(answer instanceof BanderaError) && !isTransient(answer.status)) return this.#settle(report, url, answer);
      this.#cause = `: ${url}: ${(answer instanceof BanderaError ? answer : errorOf(answer)).message}`;
      // The wish of one node does not delay the attempt at the next.
      const isRoundOver = (failures + 1) % urls.length === 0;
      const retryAfter = isRoundOver && !(answer instanceof BanderaError) ? answer.retryAfter : 0;
      await new Promise((resolve) => {
        this.#endPause = () => resolve(undefined);
        after(backoff(failures + 1, Math.random, retryAfter), this.#endPause);
      });
    }
    return closed();
  }

  /**
   * @param {import("./reports").Report} report
   * @param {string} url
   * @param {import("../connection/transport").Answer} answer
   */
  #settle({ events }, url, answer) {
    this.#isStuck = false;
    this.#cause = "";
    if (answer.status >= 200 && answer.status < 300) {
      const dropped = Number.isSafeInteger(answer.json?.dropped) ? Math.max(answer.json.dropped, 0) : 0;
      this.#recorder.dropped += dropped;
      this.reported += Math.max(events - dropped, 0);
      this.#notifier.end("rejected report");
      return undefined;
    }
    const { code, message } = errorOf(answer);
    const error = new BanderaError(code, `${url} has rejected a usage report: ${message}`);
    this.#recorder.dropped += events;
    this.#notifier.begin("rejected report", () => error);
    return error;
  }
}

/** @param {number} status */
function isTransient(status) {
  return status === 401 || status === 408 || status === 429 || status >= 500;
}

function closed() {
  return new BanderaError("shutDown", "the client is closed");
}

module.exports = { Reporter };
