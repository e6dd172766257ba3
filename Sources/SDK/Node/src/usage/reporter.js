"use strict";

const { randomUUID } = require("../builtins").crypto;
const { backoff } = require("../connection/backoff");
const { errorOf, isTransient, toBanderaError } = require("../connection/protocol");
const { BanderaError, closed } = require("../errors");
const { after, within } = require("../timers");
const { Lane } = require("./lane");
const { committing, toRawReports, toReports } = require("./reports");
const { Uncommitted } = require("./uncommitted");

const TICK = 500;
const INTERVAL = 5000;
const REPETITIONS_IN_FLIGHT = 4;

/**
 * Sends the recorder's batches, one report at a time.
 *
 * While a report is repeated, new events add up in the next batch. So memory is bounded by two batches.
 * Raw events have their own reports and their own lane, so that observations never wait for them.
 */
class Reporter {
  /** The number of evaluations and events that nodes have accepted. */
  reported = 0;
  #recorder;
  #transport;
  #connection;
  #notifier;
  #identify;
  #timer;
  #counts = new Lane(() => !this.#recorder.isEmpty, () => this.#send(toReports(this.#recorder.take(), this.#identify)));
  #raw = new Lane(() => this.#recorder.raw.isSendable, () => this.#sendRaw());
  #uncommitted = new Uncommitted();
  #repetitions = new Lane(() => !this.#uncommitted.isEmpty, () => this.#repeat());
  /** The number of flushes that are not done. Meanwhile, reports wait for their commit. */
  #flushes = 0;
  /** Whether a flush or an urgent batch needs the reports in flight, even right after a failover. */
  #isHurried = false;
  #hasAnswer = false;
  /** Whether a flush has timed out since the last report was delivered. */
  #isStuck = false;
  #cause = "";
  /** @type {Set<() => void>} Each function ends the pause before a repetition. */
  #pauses = new Set();
  #isClosed = false;

  /**
   * @param {import("./recorder").UsageRecorder} recorder
   * @param {Pick<import("../connection/transport").Transport, "post">} transport
   * @param {{ urls: string[], isQuiet: boolean }} connection
   * @param {import("../notifier").Notifier} notifier
   * @param {string | undefined} application
   */
  constructor(recorder, transport, connection, notifier, application) {
    this.#recorder = recorder;
    this.#transport = transport;
    this.#connection = connection;
    this.#notifier = notifier;
    this.#identify = () => ({ id: randomUUID(), application });
    this.#timer = setInterval(() => this.#tick(), TICK).unref();
  }

  /** Whether something is unsent or uncommitted, and no flush has waited for it in vain. */
  get hasNews() {
    return !this.#isStuck && (this.#counts.hasNews || this.#raw.hasNews || this.#repetitions.hasNews);
  }

  /**
   * @param {number} timeout
   * @param {{ isLast?: boolean }} options The last flush delivers all reports before it waits for any commit, so that
   *   a slow commit loses none.
   */
  async flush(timeout, { isLast = false } = {}) {
    if (this.#isClosed) throw closed();
    this.#isHurried = true;
    this.#endPauses();
    const rejection = await within(timeout, isLast ? this.#sendAll() : this.#commitAll(), () => {
      this.#isStuck = true;
      return new BanderaError("timedOut", `no node took the report within ${timeout} ms${this.#cause}`);
    });
    if (rejection) throw rejection;
  }

  close() {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#endPauses();
  }

  /** @param {number} duration */
  #pause(duration) {
    return new Promise((resolve) => {
      const end = () => resolve(this.#pauses.delete(end));
      this.#pauses.add(end);
      after(duration, end);
    });
  }

  #endPauses() {
    for (const end of this.#pauses) end();
  }

  #tick() {
    const { batch: { observations, usage }, raw } = this.#recorder;
    // Raw events wait for the first response.
    const isUrgent = !observations.isEmpty || usage.isHalfFull || (raw.isFilling && !this.#hasAnswer);
    const isSending = this.#counts.isSending || this.#raw.isSending || this.#repetitions.isSending;
    this.#isHurried = isUrgent || raw.isFilling || (this.#isHurried && isSending);
    const interval = this.#connection.isQuiet ? Infinity : INTERVAL;
    this.#counts.sendAfter(isUrgent ? 0 : interval);
    this.#raw.sendAfter(raw.isFilling ? 0 : interval);
    this.#uncommitted.prune();
  }

  async #commitAll() {
    this.#flushes++;
    // These must not grow too old while the others look for a node.
    const early = this.#repetitions.sendAll();
    const rejection = await this.#sendAll();
    this.#flushes--;
    return rejection ?? early;
  }

  /** The response to the counts says whether to send the raw events. Either can have a periodic report in flight. */
  async #sendAll() {
    return [await this.#counts.sendAll(), await this.#raw.sendAll(), await this.#repetitions.sendAll()].find(Boolean);
  }

  async #repeat() {
    const queue = this.#uncommitted.take().values();
    return (await Promise.all(Array.from({ length: REPETITIONS_IN_FLIGHT }, () => this.#send(queue)))).find(Boolean);
  }

  #sendRaw() {
    const { raw } = this.#recorder;
    return this.#send(toRawReports(raw.take(), this.#identify)).finally(() => raw.release());
  }

  /** @param {Iterable<import("./reports").Report>} reports */
  async #send(reports) {
    let rejection;
    for (const report of reports) {
      if (this.#isClosed) return closed();
      rejection = (await this.#deliver(report)) ?? rejection;
    }
    return rejection;
  }

  /**
   * Sends a report, with the same ID and to each node in turn, until one accepts or rejects it.
   *
   * @param {import("./reports").Report} report
   */
  async #deliver(report) {
    for (let failures = 0; !this.#isClosed; failures++) {
      if (report.isRaw && !this.#recorder.raw.isKept) return undefined;
      const { urls } = this.#connection;
      const url = urls[failures % urls.length];
      const commits = this.#flushes > 0 || report.isAccepted;
      const body = commits ? committing(report) : report.body;
      const answer = await this.#transport.post(url, "reports", body).catch(toBanderaError);
      if (!(answer instanceof BanderaError) && !isTransient(answer.status)) {
        const rejection = this.#settle(report, url, answer);
        if (!rejection && !commits) this.#uncommitted.add({ ...report, events: 0, isAccepted: true });
        return rejection;
      }
      this.#cause = `: ${url}: ${(answer instanceof BanderaError ? answer : errorOf(answer)).message}`;
      // The wish of one node does not delay the attempt at the next.
      const isRoundOver = (failures + 1) % urls.length === 0;
      const retryAfter = isRoundOver && !(answer instanceof BanderaError) ? answer.retryAfter : 0;
      await this.#pause(backoff(failures + 1, Math.random, retryAfter));
      while (this.#connection.isQuiet && !this.#isHurried && !this.#isClosed) {
        await this.#pause(TICK);
        // The next round starts at the new node of the stream.
        failures = -1;
      }
    }
    return closed();
  }

  /**
   * @param {import("./reports").Report} report
   * @param {string} url
   * @param {import("../connection/transport").Answer} answer
   */
  #settle({ events, isRaw, isAccepted }, url, answer) {
    const problem = isRaw ? "rejected raw events" : "rejected report";
    this.#hasAnswer = true;
    this.#isStuck = false;
    this.#cause = "";
    if (answer.status >= 200 && answer.status < 300) {
      if (isAccepted) return undefined;
      this.#recorder.raw.setKept(answer.json?.keep_events === true);
      const dropped = !isRaw && Number.isSafeInteger(answer.json?.dropped) ? Math.max(answer.json.dropped, 0) : 0;
      this.#recorder.dropped += dropped;
      this.reported += Math.max(events - dropped, 0);
      this.#notifier.end(problem);
      return undefined;
    }
    const { code, message } = errorOf(answer);
    const error = new BanderaError(code, `${url} has rejected a usage report: ${message}`);
    this.#recorder.dropped += events;
    this.#notifier.begin(problem, () => error);
    return error;
  }
}

module.exports = { Reporter };
