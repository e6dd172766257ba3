"use strict";

const { isPlain, readContext } = require("./context");
const { FAILURES, Outcome } = require("./outcome");
const { isMember, member, normalize, toText } = require("./values");

/** @typedef {import("./flag").Flag} Flag */
/** @typedef {import("./ruleset").Ruleset} Ruleset */
/** @typedef {Record<string, unknown>} Attributes */

const STEPS_MAX = 10_000;
/** @type {Attributes} */
const EMPTY = Object.freeze({});

/** The state of one evaluation. It reads only what the flag names, and copies the context only in `detach`. */
class Evaluation {
  /** @type {Flag | undefined} The flag, if it exists. */
  flag;
  /** Whether the flag's rollout or weights decided. */
  reachedRollout = false;
  /** @type {string | undefined} */ targetingKey;
  /** @type {string | undefined} */ company;
  /** @type {string | undefined} */ plan;
  /** @type {string | undefined} */ role;
  /** @type {string | undefined} */ region;
  /** @type {string | undefined} The name of a field or an attribute whose value is an object of no use. */
  unusable;

  #attributes = EMPTY;
  #steps = STEPS_MAX;
  /** @type {number | undefined} */
  #time;
  #clock;
  #defaults;

  /**
   * @param {Ruleset} ruleset
   * @param {{ now(): number }} clock
   * @param {object | null} [context]
   * @param {Attributes} [defaults] The values of names that the context lacks.
   */
  constructor(ruleset, clock, context, defaults) {
    this.ruleset = ruleset;
    this.context = /** @type {Attributes} */ (context ?? EMPTY);
    this.#clock = clock;
    this.#defaults = defaults;
  }

  /** The cluster's time, which is the same throughout the evaluation. */
  get time() {
    return (this.#time ??= this.#clock.now());
  }

  /** Makes `time` the current time again, for a later event. */
  resetTime() {
    this.#time = undefined;
  }

  /** Copies the context, which its owner may change before a later event. Never throws. */
  detach() {
    try {
      if (isPlain(this.context)) this.#attributes = this.context = { ...this.context };
    } catch {
      // A getter threw. The flag does not need it, or has failed already.
    }
  }

  /**
   * Evaluates a flag. Never throws.
   *
   * @param {string} key
   * @returns {Outcome}
   */
  run(key) {
    this.flag = this.ruleset.flags.get(key);
    if (this.flag === undefined) return FAILURES.notFound;
    try {
      this.readFields();
      return this.flag.decide(this, 0);
    } catch (thrown) {
      return thrown instanceof Outcome ? thrown : FAILURES.unreadableContext;
    }
  }

  /** Copies the five fields for counting, and throws if it cannot. A flag checks the Unicode of those that it reads. */
  readFields() {
    const context = (this.#attributes = readContext(this.context));
    this.targetingKey = this.#field("targetingKey", context.targetingKey);
    this.company = this.#field("company", context.company);
    this.plan = this.#field("plan", context.plan);
    this.role = this.#field("role", context.role);
    this.region = this.#field("region", context.region);
  }

  /** @param {string} name The result is not normalized. */
  attribute(name) {
    return member(this.#attributes, name) ?? (this.#defaults && member(this.#defaults, name));
  }

  /**
   * Takes steps from the budget, and returns whether there were enough.
   *
   * @param {number} steps
   */
  pay(steps) {
    const isAffordable = steps <= this.#steps;
    this.#steps = isAffordable ? this.#steps - steps : 0;
    return isAffordable;
  }

  /** @param {string} name @param {unknown} value */
  #field(name, value) {
    const own = value !== undefined && isMember(this.#attributes, name, value) ? toField(value) : undefined;
    if (own === undefined && typeof value === "object" && value !== null) this.unusable = name;
    return own ?? (this.#defaults && toField(member(this.#defaults, name)));
  }
}

/** @param {unknown} value */
function toField(value) {
  return (typeof value === "string" ? value : toText(normalize(value))) || undefined;
}

module.exports = { Evaluation, toField };
