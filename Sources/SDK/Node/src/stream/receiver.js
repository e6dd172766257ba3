"use strict";

const { BanderaError, messageOf } = require("../errors");
const { Ruleset, flagChange, keyOf, segmentChange } = require("../evaluation/ruleset");
const { isObject } = require("../evaluation/values");
const { applyEdit } = require("./edit");

/** @typedef {import("../evaluation/ruleset").Change} Change */
/**
 * @typedef {object} Update The events up to one with an ID. It has either a snapshot or changes.
 * @property {"update"} type
 * @property {string} id
 * @property {number} revision
 * @property {Ruleset} [snapshot]
 * @property {Change[]} changes
 * @property {boolean} isUrgent
 */
/** @typedef {{ type: "hello" | "heartbeat", data: Record<string, any> }} Status */
/** @typedef {Update | Status} Message */

const EVENTS = new Set([
  "hello", "heartbeat", "snapshot", "change", "archive", "segment", "segment_edit", "segment_removed", "bookmark",
  "resync",
]);
const HELD_LENGTH_MAX = 256 * 2 ** 20;
const HELD_DEFINITIONS_MAX = 250_000;
/** An ID goes back to a node in a header. */
const ID = /^[\x20-\x7e]{1,1024}$/;

/** An edit that the client cannot apply. A resumed stream would repeat it, so the client needs a snapshot. */
class UnusableEdit extends BanderaError {}

/** Holds the events of one stream until they form a consistent update. Performs no I/O. */
class Receiver {
  #environment;
  /** Whether the client has the flags that changes build on. */
  #hasBase;
  #held = nothingHeld();
  /** The bases of edits: the segments after this stream's last event. The client's can be older, or newer in a move. */
  #segments;

  /**
   * @param {string} environment
   * @param {boolean} isResumed
   * @param {Ruleset["segments"]} [segments] The segments at the ID from which the stream resumes.
   */
  constructor(environment, isResumed, segments) {
    this.#environment = environment;
    this.#hasBase = isResumed;
    this.#segments = new Map(segments);
  }

  /**
   * @param {import("./parser").ServerEvent} event
   * @returns {Message | undefined}
   * @throws {BanderaError} If the event is malformed. The stream must then be closed.
   */
  receive({ name, data: text, id }) {
    if (!EVENTS.has(name)) return undefined;
    try {
      const data = JSON.parse(text);
      check(isObject(data), "it is not an object");
      if (name === "hello" || name === "heartbeat") return { type: name, data };
      if (name === "resync" || (name === "snapshot" && data.first)) {
        this.#held = nothingHeld();
        this.#segments.clear();
      }
      if (name === "resync") return undefined;
      this.#hold(name, data, text.length);
      return id === undefined ? undefined : this.#release(id, data.revision ?? 0);
    } catch (error) {
      // The message of a syntax error quotes the flags.
      const reason = error instanceof SyntaxError ? "it is not JSON" : messageOf(error);
      if (name === "segment_edit") throw new UnusableEdit("protocolViolation", `cannot apply an edit: ${reason}`);
      throw new BanderaError("protocolViolation", `the event '${name}' is malformed: ${reason}`);
    }
  }

  /** @param {string} name @param {Record<string, any>} data @param {number} length */
  #hold(name, data, length) {
    const held = this.#held;
    if (name === "snapshot") {
      check(data.first || held.snapshot === "partial", "the snapshot has no first part");
      check((data.environment ?? this.#environment) === this.#environment, "it is of another environment");
      held.snapshot = data.last ? "complete" : "partial";
      for (const flag of data.flags ?? []) held.changes.push(flagChange(flag));
      for (const segment of data.segments ?? []) this.#holdSegment(segmentChange(segment));
    }
    if (name === "change") held.changes.push(flagChange(data.flag));
    if (name === "archive") held.changes.push({ kind: "flag", key: keyOf(data) });
    if (name === "segment") this.#holdSegment(segmentChange(data.segment));
    if (name === "segment_edit") this.#holdEdit(data);
    if (name === "segment_removed") this.#holdSegment({ kind: "segment", key: keyOf(data) });
    held.isUrgent ||= data.urgent === true;
    held.length += length;
    check(held.length <= HELD_LENGTH_MAX && held.changes.length <= HELD_DEFINITIONS_MAX, "too many events lack an ID");
  }

  /** @param {Record<string, any>} data */
  #holdEdit(data) {
    const segment = applyEdit(data, this.#segments);
    if (!segment) return;
    this.#holdSegment(segmentChange(segment));
    // Each held edit has its own copy of the lists.
    this.#held.length += JSON.stringify(segment).length;
  }

  /** @param {Change} change */
  #holdSegment(change) {
    this.#held.changes.push(change);
    if (change.kind === "segment" && change.segment) this.#segments.set(change.key, change.segment);
    else this.#segments.delete(change.key);
  }

  /** @type {(id: string, revision: number) => Update} */
  #release(id, revision) {
    const { snapshot, changes, isUrgent } = this.#held;
    check(ID.test(id) && Number.isSafeInteger(revision) && revision >= 0, "its ID or its revision is invalid");
    check(snapshot === "complete" || (snapshot === "none" && this.#hasBase), "no complete snapshot came before its ID");
    this.#held = nothingHeld();
    this.#hasBase = true;
    if (snapshot === "none") return { type: "update", id, revision, changes, isUrgent };
    const ruleset = new Ruleset();
    ruleset.revision = revision;
    for (const change of changes) ruleset.set(change);
    return { type: "update", id, revision, snapshot: ruleset, changes: [], isUrgent };
  }
}

/** @returns {{ snapshot: "none" | "partial" | "complete", changes: Change[], isUrgent: boolean, length: number }} */
function nothingHeld() {
  return { snapshot: "none", changes: [], isUrgent: false, length: 0 };
}

/** @param {unknown} condition @param {string} reason */
function check(condition, reason) {
  if (!condition) throw new Error(reason);
}

module.exports = { Receiver, UnusableEdit };
