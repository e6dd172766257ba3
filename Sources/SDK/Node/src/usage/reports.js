"use strict";

const { byteLength } = require("../utf8");
const { BUILT_IN_EVENTS } = require("./events");

/**
 * @typedef {object} Report
 * @property {string} body
 * @property {number} events The number of evaluations and events in its usage.
 * @property {boolean} [isRaw] Whether it has raw events, and nothing else.
 * @property {boolean} [isAccepted] Whether a node has accepted it before.
 */
/** @typedef {"usage" | "users" | "observations" | "failures"} Member */
/** @typedef {() => { id: string, application?: string }} Identify Returns the first members of a new report. */

/** The members that are not lists need less than the last KiB. */
const BYTES_MAX = 2 ** 20 - 1024;
const ROWS_MAX = 10_000;
const KEYS_MAX = 50_000;
/** A row of the longest keys fits into a report, even if each byte needs an escape. */
const KEYS_PER_ROW = 150;
const COUNTS = ["evaluations", ...[...BUILT_IN_EVENTS.values()].map(({ count }) => count)];

/**
 * Yields the reports of a batch. Each is serialized when it is asked for, so the event loop is never held for long.
 *
 * @param {import("./recorder").Batch} batch @param {Identify} identify
 * @returns {Generator<Report>}
 */
function* toReports(batch, identify) {
  let draft = new Draft({ ...identify(), start: batch.start, dropped: batch.dropped });
  for (const [member, row] of rowsOf(batch)) {
    if (draft.add(member, row)) continue;
    yield draft.finish();
    draft = new Draft({ ...identify(), start: batch.start, dropped: 0 });
    draft.add(member, row);
  }
  yield draft.finish();
}

/**
 * Yields the reports of raw events.
 *
 * @param {import("./raw-events").RawBatch} batch @param {Identify} identify
 * @returns {Generator<Report>}
 */
function* toRawReports({ rows, dropped }, identify) {
  /** @type {string[]} */
  let texts = [];
  let bytes = 0;
  const finish = () => {
    const body = `${JSON.stringify(identify()).slice(0, -1)},"events_dropped":${dropped},"events":[${texts.join()}]}`;
    [texts, bytes, dropped] = [[], 0, 0];
    return { body, events: 0, isRaw: true };
  };
  for (const { head, time, count } of rows.values()) {
    const text = `${head},"time":${time},"count":${count}}`;
    const size = byteLength(text) + 1;
    if (bytes + size > BYTES_MAX || texts.length === ROWS_MAX) yield finish();
    texts.push(text);
    bytes += size;
  }
  yield finish();
}

/**
 * Observations come first, since guardrails wait for them.
 *
 * @param {import("./recorder").Batch} batch
 * @returns {Generator<[Member, object]>}
 */
function* rowsOf({ usage, observations, failures }) {
  for (const row of observations.losses) yield ["observations", row];
  for (const row of observations.rows) yield ["observations", row];
  for (const row of failures.rows) yield ["failures", row];
  for (const row of usage.rows) yield ["usage", row];
  for (const { flag, variant, keys } of usage.variants) {
    const all = [...keys];
    for (let start = 0; start < all.length; start += KEYS_PER_ROW) {
      yield ["users", { flag, variant, keys: all.slice(start, start + KEYS_PER_ROW) }];
    }
  }
}

/** A report that is being filled. */
class Draft {
  /** @type {Record<Member, string[]>} */
  #lists = { usage: [], users: [], observations: [], failures: [] };
  #head;
  #bytes = 0;
  #rows = 0;
  #keys = 0;
  #events = 0;

  /** @param {object} head The members that are not lists. */
  constructor(head) {
    this.#head = JSON.stringify(head);
  }

  /**
   * Returns `false` if the row does not fit.
   *
   * @param {Member} member @param {{ keys?: string[], counts?: Record<string, number> }} row
   */
  add(member, row) {
    const text = JSON.stringify(row);
    const bytes = this.#bytes + byteLength(text) + 1;
    const keys = this.#keys + (row.keys?.length ?? 0);
    if (bytes > BYTES_MAX || keys > KEYS_MAX || this.#rows === ROWS_MAX) return false;
    this.#lists[member].push(text);
    this.#bytes = bytes;
    this.#keys = keys;
    this.#rows++;
    for (const name of row.counts ? COUNTS : []) this.#events += row.counts?.[name] ?? 0;
    return true;
  }

  /** @returns {Report} */
  finish() {
    const lists = Object.entries(this.#lists).map(([member, rows]) => `"${member}":[${rows.join()}]`);
    return { body: `${this.#head.slice(0, -1)},${lists.join()}}`, events: this.#events };
  }
}

/** @type {(report: Report) => string} Returns a body that a node answers only when the report is committed. */
function committing({ body }) {
  return `${body.slice(0, -1)},"wait_for_commit":true}`;
}

module.exports = { committing, toRawReports, toReports };
