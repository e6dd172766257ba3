"use strict";

const { Flag } = require("./flag");
const { Segment } = require("./segment");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {import("../../types").SegmentDefinition} SegmentDefinition */
/**
 * The new state of a flag or a segment, which is missing if it is gone.
 *
 * @typedef {{ kind: "flag", key: string, flag?: Flag } | { kind: "segment", key: string, segment?: Segment }} Change
 */

/** The flags and segments of an environment. A change costs time by its own size and that of its dependents. */
class Ruleset {
  revision = 0;
  /** @type {string | undefined} The ID with which a stream resumes at this revision. */
  eventId;
  /** @type {Map<string, Flag>} */
  flags = new Map();
  /** @type {Map<string, Segment>} */
  segments = new Map();
  /** @type {Map<string, import("./phase").Phase>} By the key of their flag. */
  phases = new Map();

  #flagDependents = new Dependents();
  #segmentDependents = new Dependents();

  /** @param {{ flags?: FlagDefinition[], segments?: SegmentDefinition[] }} definitions */
  static from({ flags, segments }) {
    const ruleset = new Ruleset();
    for (const flag of flags ?? []) ruleset.set(flagChange(flag));
    for (const segment of segments ?? []) ruleset.set(segmentChange(segment));
    return ruleset;
  }

  /** @param {Change} change */
  set(change) {
    const { key } = change;
    if (change.kind === "segment") {
      this.#segmentDependents.replace(this.segments.get(key), change.segment, (segment) => segment.segments);
      assign(this.segments, key, change.segment);
    } else {
      this.#segmentDependents.replace(this.flags.get(key), change.flag, (flag) => flag.segments);
      this.#flagDependents.replace(this.flags.get(key), change.flag, (flag) => flag.prerequisites);
      assign(this.flags, key, change.flag);
      assign(this.phases, key, change.flag?.phase);
    }
  }

  /**
   * Makes changes, and returns the sorted keys of the flags that they affect.
   *
   * @param {Change[]} changes
   */
  apply(changes) {
    const effective = changes.filter((change) => {
      if (!this.#differs(change)) return false;
      this.set(change);
      return true;
    });
    return this.#affectedBy(effective);
  }

  /**
   * Returns the sorted keys of the flags that can have other values than in another ruleset.
   *
   * @param {Ruleset} other
   */
  differencesFrom(other) {
    /** @type {Change[]} */
    const changes = [];
    for (const key of new Set([...this.flags.keys(), ...other.flags.keys()])) {
      changes.push({ kind: "flag", key, flag: other.flags.get(key) });
    }
    for (const key of new Set([...this.segments.keys(), ...other.segments.keys()])) {
      changes.push({ kind: "segment", key, segment: other.segments.get(key) });
    }
    return this.#affectedBy(changes.filter((change) => this.#differs(change)));
  }

  /** @param {Change} change */
  #differs(change) {
    const [one, other] = change.kind === "flag"
      ? [this.flags.get(change.key), change.flag]
      : [this.segments.get(change.key), change.segment];
    return JSON.stringify(one?.definition) !== JSON.stringify(other?.definition);
  }

  /** @param {Change[]} changes */
  #affectedBy(changes) {
    /** @type {Record<Change["kind"], Set<string>>} */
    const keys = { flag: new Set(), segment: new Set() };
    for (const { kind, key } of changes) keys[kind].add(key);
    // A loop over a set also visits the keys that it adds.
    for (const key of keys.segment) {
      for (const dependent of this.#segmentDependents.of(key)) {
        keys[dependent instanceof Flag ? "flag" : "segment"].add(dependent.key);
      }
    }
    for (const key of keys.flag) {
      for (const dependent of this.#flagDependents.of(key)) keys.flag.add(dependent.key);
    }
    return [...keys.flag].sort();
  }
}

/** An index from a key to the flags and segments that name it. */
class Dependents {
  /** @type {Map<string, Set<Flag | Segment>>} */
  #sets = new Map();

  /** @param {string} key */
  of(key) {
    return this.#sets.get(key) ?? [];
  }

  /**
   * @template {Flag | Segment} T
   * @param {T | undefined} previous
   * @param {T | undefined} next
   * @param {(dependent: T) => string[]} keysOf
   */
  replace(previous, next, keysOf) {
    if (previous) {
      for (const key of keysOf(previous)) {
        const set = this.#sets.get(key);
        if (set?.delete(previous) && set.size === 0) this.#sets.delete(key);
      }
    }
    if (next) {
      for (const key of keysOf(next)) this.#sets.set(key, (this.#sets.get(key) ?? new Set()).add(next));
    }
  }
}

/** @type {<T>(map: Map<string, T>, key: string, value: T | undefined) => void} */
function assign(map, key, value) {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}

/** @type {(definition: FlagDefinition) => Change} Throws if the definition is malformed. */
function flagChange(definition) {
  return { kind: "flag", key: keyOf(definition), flag: definition.archived ? undefined : new Flag(definition) };
}

/** @type {(definition: SegmentDefinition) => Change} Throws if the definition is malformed. */
function segmentChange(definition) {
  return { kind: "segment", key: keyOf(definition), segment: new Segment(definition) };
}

/** @param {{ key?: unknown } | undefined} object */
function keyOf(object) {
  if (typeof object?.key !== "string") throw new TypeError("the key is missing");
  return object.key;
}

module.exports = { Ruleset, flagChange, keyOf, segmentChange };
