"use strict";

const { toJSON } = require("../evaluation/context");
const { exceeds } = require("../evaluation/values");
const { byteLength } = require("../utf8");
const { isReportable, shorten } = require("./counts");

/** @typedef {import("../evaluation/evaluation").Evaluation} Evaluation */
/** @typedef {{ name: string, flag?: string, variant?: string, phase?: number, sum?: number }} RawEvent */
/** @typedef {{ head: string, time: number, count: number }} RawRow `head` has the other members, as unclosed JSON. */
/** @typedef {{ rows: Map<string | number, RawRow>, bytes: number, dropped: number }} RawBatch */

const ROWS_MAX = 50_000;
const BYTES_MAX = 16 * 2 ** 20;
/** The size of `time` and `count` in a report. */
const TAIL_BYTES = 48;
const METADATA_BYTES_MAX = 4096;
const METADATA_DEPTH_MAX = 8;

/** The single events that wait for a report, for an environment that keeps them. Performs no I/O. */
class RawEvents {
  /** Until the first response, events are collected but not sent. */
  isCollecting = true;
  isKept = false;
  #batch = newBatch();
  /** The size of the batch in flight, which counts toward the limits. */
  #taken = { rows: 0, bytes: 0 };

  get isSendable() {
    return this.isKept && (this.#batch.rows.size > 0 || this.#batch.dropped > 0);
  }

  get isFilling() {
    return this.#batch.rows.size * 5 >= ROWS_MAX || this.#batch.bytes * 5 >= BYTES_MAX;
  }

  /** @param {boolean} isKept The member `keep_events` of a response. */
  setKept(isKept) {
    if (this.isCollecting && !isKept) this.#batch = newBatch();
    this.isCollecting = this.isKept = isKept;
  }

  /** Returns the batch, and begins a new one. Call `release` when it is sent. */
  take() {
    const batch = this.#batch;
    this.#batch = newBatch();
    this.#taken = { rows: batch.rows.size, bytes: batch.bytes };
    return batch;
  }

  release() {
    this.#taken = { rows: 0, bytes: 0 };
  }

  /** @param {RawEvent} event @param {Evaluation} evaluation @param {unknown} [metadata] */
  add(event, evaluation, metadata) {
    const batch = this.#batch;
    const members = membersOf(event, evaluation);
    // Only evaluations add up.
    const key = event.name === "evaluation" ? keyOf(members) : batch.rows.size;
    const { time } = evaluation;
    const known = batch.rows.get(key);
    if (known !== undefined) {
      known.count++;
      known.time = Math.min(known.time, time);
      return;
    }
    if (batch.rows.size + this.#taken.rows >= ROWS_MAX) return void batch.dropped++;
    const head = JSON.stringify(members).slice(0, -1) + (metadata === undefined ? "" : metadataMember(metadata));
    const bytes = batch.bytes + byteLength(head) + TAIL_BYTES;
    if (bytes + this.#taken.bytes > BYTES_MAX) return void batch.dropped++;
    batch.rows.set(key, { head, time, count: 1 });
    batch.bytes = bytes;
  }
}

/** @returns {RawBatch} */
function newBatch() {
  return { rows: new Map(), bytes: 0, dropped: 0 };
}

/** @param {RawEvent} event @param {Evaluation} evaluation */
function membersOf({ name, flag, variant, phase, sum }, evaluation) {
  const { targetingKey } = evaluation;
  return {
    name: shorten(name),
    flag: shorten(flag),
    variant: shorten(variant),
    revision: evaluation.flag?.definition.revision,
    phase,
    user: targetingKey !== undefined && isReportable(targetingKey) ? targetingKey : undefined,
    company: shorten(evaluation.company),
    plan: shorten(evaluation.plan),
    role: shorten(evaluation.role),
    region: shorten(evaluation.region),
    sum: sum || undefined,
  };
}

/** @param {ReturnType<typeof membersOf>} members */
function keyOf({ flag, variant, revision, phase, user, company, plan, role, region }) {
  const fields = part(user) + part(company) + part(plan) + part(role) + part(region);
  return `${revision} ${phase} ${part(flag)}${part(variant)}${fields}`;
}

/** @type {(text: string | undefined) => string} A text can contain any separator, so its length comes first. */
function part(text) {
  return text === undefined ? "-" : `${text.length}:${text}`;
}

/** @type {(metadata: unknown) => string} Returns no text for metadata that a node would not keep. */
function metadataMember(metadata) {
  try {
    const text = JSON.stringify(toJSON(metadata, METADATA_DEPTH_MAX));
    return text.startsWith("{") && !exceeds(text, METADATA_BYTES_MAX) ? `,"metadata":${text}` : "";
  } catch {
    return "";
  }
}

module.exports = { RawEvents };
