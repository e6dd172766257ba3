"use strict";

const { errorOf } = require("../connection/protocol");
const { committing, toRawReports, toReports } = require("../usage/reports");

/** With this many reports waiting, new events add up in the recorder, which is bounded. */
const WAITING_MAX = 8;

/**
 * Sends the reports of an edge client.
 *
 * A runtime can end a request with all its promises. So a flush never waits for another: it repeats the reports that
 * are in flight, which count once.
 */
class Outbox {
  /** @type {Set<import("../usage/reports").Report>} */
  #reports = new Set();
  #recorder;
  #fetcher;
  #identify;

  /**
   * @param {import("../usage/recorder").UsageRecorder} recorder
   * @param {import("./fetcher").Fetcher} fetcher
   * @param {string | undefined} application
   */
  constructor(recorder, fetcher, application) {
    this.#recorder = recorder;
    this.#fetcher = fetcher;
    this.#identify = () => ({ id: randomID(), application });
  }

  /** @param {number} timeout */
  async flush(timeout) {
    const deadline = performance.now() + timeout;
    const recorder = this.#recorder;
    if (this.#reports.size >= WAITING_MAX) await this.#send([], deadline);
    await this.#send(recorder.isEmpty ? [] : toReports(recorder.take(), this.#identify), deadline);
    // The response to the counts says whether to send the raw events.
    const raw = recorder.raw.isSendable ? [...toRawReports(recorder.raw.take(), this.#identify)] : [];
    recorder.raw.release();
    if (raw.length > 0 || [...this.#reports].some(({ isRaw }) => isRaw)) await this.#send(raw, deadline);
  }

  /** @param {Iterable<import("../usage/reports").Report>} reports @param {number} deadline */
  async #send(reports, deadline) {
    for (const report of reports) this.#reports.add(report);
    for (const report of [...this.#reports].reverse()) {
      if (!this.#reports.has(report)) continue;
      const answer = await this.#fetcher.report(committing(report), deadline - performance.now());
      this.#reports.delete(report);
      if (answer.status < 200 || answer.status >= 300) throw errorOf(answer);
      this.#recorder.raw.setKept(answer.json?.keep_events === true);
    }
  }
}

function randomID() {
  // Node.js 18 lacks the global. An ID is no secret.
  return typeof crypto === "object" ? crypto.randomUUID() : `${Date.now()}-${Math.random()}`;
}

module.exports = { Outbox };
