"use strict";

const { randomUUID } = require("node:crypto");
const { BUILT_IN_EVENTS } = require("./events");

/**
 * @typedef {object} Report
 * @property {string} body
 * @property {number} events The number of evaluations and events in its usage.
 * @property {boolean} [isRaw] Whether it has raw events, and nothing else.
 */
/** @typedef {"usage" | "users" | "observations"} Member */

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
 * @param {import("./recorder").Batch} batch
 * @returns {Generator<Report>}
 */
function* toReports(batch) {
  let draft = new Draft(batch.start, batch.dropped);
  for (const [member, row] of rowsOf(batch)) {
    if (draft.add(member, row)) continue;
    yield draft.finish();
    draft = new Draft(batch.start, 0);
    draft.add(member, row);
  }
  yield draft.finish();
}

/**
 * Yields the reports of raw events.
 *
 * @param {import("./raw-events").RawBatch} batch
 * @returns {Generator<Report>}
 */
function* toRawReports({ rows, dropped }) {
  /** @type {string[]} */
  let texts = [];
  let bytes = 0;
  const finish = () => {
    const body = `{"id":"${randomUUID()}","events_dropped":${dropped},"events":[${texts.join()}]}`;
    [texts, bytes, dropped] = [[], 0, 0];
    return { body, events: 0, isRaw: true };
  };
  for (const { head, time, count } of rows.values()) {
    const text = `${head},"time":${time},"count":${count}}`;
    const size = Buffer.byteLength(text) + 1;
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
function* rowsOf({ usage, observations }) {
  for (const row of observations.losses) yield ["observations", row];
  for (const row of observations.rows) yield ["observations", row];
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
  #lists = { usage: [], users: [], observations: [] };
  #head;
  #bytes = 0;
  #rows = 0;
  #keys = 0;
  #events = 0;

  /** @param {number | undefined} start @param {number} dropped */
  constructor(start, dropped) {
    this.#head = JSON.stringify({ id: randomUUID(), start, dropped });
  }

  /**
   * Returns `false` if the row does not fit.
   *
   * @param {Member} member @param {{ keys?: string[], counts?: Record<string, number> }} row
   */
  add(member, row) {
    const text = JSON.stringify(row);
    const bytes = this.#bytes + Buffer.byteLength(text) + 1;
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

module.exports = { toRawReports, toReports };
