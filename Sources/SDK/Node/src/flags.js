"use strict";

const { AsyncLocalStorage } = require("node:async_hooks");
const { Evaluation } = require("./evaluation/evaluation");
const { FAILURES } = require("./evaluation/outcome");
const { evaluateAll, toBootstrap, toFlagValues } = require("./front-end");
const { createMiddleware } = require("./middleware");
const { BUILT_IN_EVENTS } = require("./usage/events");

/** @typedef {import("../types").Context} Context */
/** @typedef {import("../types").Events} Events */
/** @typedef {import("../types").FlagKey} FlagKey */
/** @typedef {import("./evaluation/outcome").Outcome} Outcome */
/** @typedef {(value: unknown) => boolean} TypeCheck */
/**
 * The destination of evaluations and events.
 *
 * @typedef {object} Recorder
 * @property {(key: string, evaluation: Evaluation, outcome: Outcome) => void} evaluated
 * @property {(event: TrackedEvent, evaluation: Evaluation) => void} tracked
 */
/**
 * @typedef {object} TrackedEvent
 * @property {string} name
 * @property {number} [value]
 * @property {string} [flagKey]
 * @property {string} [variant]
 * @property {object} [metadata]
 * @property {Outcome} [outcome] The result of the flag of a built-in event.
 */

const TIMEOUT = 10_000;
const NO_METADATA = Object.freeze({});

/** @type {Record<"any" | "boolean" | "string" | "number" | "integer" | "object", TypeCheck>} */
const IS = {
  any: () => true,
  boolean: (value) => typeof value === "boolean",
  string: (value) => typeof value === "string",
  number: (value) => typeof value === "number",
  integer: Number.isInteger,
  object: (value) => typeof value === "object" && value !== null,
};

/** The methods that the client and its double share. `types/index.d.ts` documents them. */
class Flags {
  #store;
  #recorder;
  #defaults;
  /** @type {AsyncLocalStorage<import("./request-scope").RequestScope> | undefined} Exists only with a middleware. */
  #scopes;

  /**
   * @param {import("./store").Store} store
   * @param {Recorder | undefined} recorder
   * @param {Context | undefined} defaultContext
   */
  constructor(store, recorder, defaultContext) {
    this.#store = store;
    this.#recorder = recorder;
    this.#defaults = defaultContext && { ...defaultContext };
  }

  get state() {
    return this.#store.state;
  }

  get revision() {
    return this.#store.ruleset.revision;
  }

  /** @param {FlagKey} flag @param {Context} [context] */
  isEnabled(flag, context) {
    return this.#value(flag, typeof flag !== "string" && flag?.default === true, context, IS.boolean);
  }

  /** @template T @param {import("../types").Flag<T>} flag @param {Context} [context] */
  value(flag, context) {
    return this.#value(flag, flag?.default, context, checkLike(flag?.default));
  }

  /** @template T @param {FlagKey} flag @param {Context} [context] @param {{ default?: T }} [options] */
  details(flag, context, options) {
    const defaultValue = /** @type {T} */ (options?.default ?? (typeof flag === "string" ? null : flag?.default));
    return this.#details(flag, defaultValue, context, checkLike(defaultValue));
  }

  /** @param {FlagKey} flag @param {boolean} defaultValue @param {Context} [context] */
  booleanValue(flag, defaultValue, context) {
    return this.#value(flag, defaultValue, context, IS.boolean);
  }

  /** @param {FlagKey} flag @param {string} defaultValue @param {Context} [context] */
  stringValue(flag, defaultValue, context) {
    return this.#value(flag, defaultValue, context, IS.string);
  }

  /** @param {FlagKey} flag @param {number} defaultValue @param {Context} [context] */
  integerValue(flag, defaultValue, context) {
    return this.#value(flag, defaultValue, context, IS.integer);
  }

  /** @param {FlagKey} flag @param {number} defaultValue @param {Context} [context] */
  numberValue(flag, defaultValue, context) {
    return this.#value(flag, defaultValue, context, IS.number);
  }

  /** @template T @param {FlagKey} flag @param {T} defaultValue @param {Context} [context] */
  objectValue(flag, defaultValue, context) {
    return this.#value(flag, defaultValue, context, IS.object);
  }

  /** @param {FlagKey} flag @param {boolean} defaultValue @param {Context} [context] */
  booleanDetails(flag, defaultValue, context) {
    return this.#details(flag, defaultValue, context, IS.boolean);
  }

  /** @param {FlagKey} flag @param {string} defaultValue @param {Context} [context] */
  stringDetails(flag, defaultValue, context) {
    return this.#details(flag, defaultValue, context, IS.string);
  }

  /** @param {FlagKey} flag @param {number} defaultValue @param {Context} [context] */
  integerDetails(flag, defaultValue, context) {
    return this.#details(flag, defaultValue, context, IS.integer);
  }

  /** @param {FlagKey} flag @param {number} defaultValue @param {Context} [context] */
  numberDetails(flag, defaultValue, context) {
    return this.#details(flag, defaultValue, context, IS.number);
  }

  /** @template T @param {FlagKey} flag @param {T} defaultValue @param {Context} [context] */
  objectDetails(flag, defaultValue, context) {
    return this.#details(flag, defaultValue, context, IS.object);
  }

  /** @param {Context} [context] */
  allValues(context) {
    return toFlagValues(this.#evaluateAll(context) ?? [], this.revision);
  }

  /** @param {Context} [context] */
  bootstrap(context) {
    const outcomes = this.#evaluateAll(context);
    return outcomes && toBootstrap(outcomes, this.#complete(context));
  }

  /** @param {string} name @param {Context} [context] @param {import("../types").TrackOptions} [options] */
  track(name, context, options) {
    const { flag, value, variant, metadata } = options ?? {};
    const evaluation = this.#begin(context);
    const flagKey = flag ? keyOf(flag) : undefined;
    const outcome = flagKey !== undefined && BUILT_IN_EVENTS.has(name) ? this.#run(flagKey, evaluation) : undefined;
    const had = outcome && this.#scopes?.getStore()?.variantOf(/** @type {string} */ (flagKey), evaluation);
    const event = { name, value, flagKey, variant: variant ?? had ?? outcome?.variant, metadata, outcome };
    this.#recorder?.tracked(event, evaluation);
  }

  /** @type {import("../types").Flags["middleware"]} */
  middleware(contextOf, options = {}) {
    const scopes = (this.#scopes ??= new AsyncLocalStorage());
    return createMiddleware({ scopes, recorder: this.#recorder, notifier: this.#store.notifier }, contextOf, options);
  }

  waitUntilReady(timeout = TIMEOUT) {
    return this.#store.waitUntilReady(timeout);
  }

  /** @param {number} revision */
  waitForRevision(revision, timeout = TIMEOUT) {
    return this.#store.waitForRevision(revision, timeout);
  }

  /** @template {keyof Events} Name @param {Name} name @param {import("../types").Listener<Name>} listener */
  on(name, listener) {
    this.#store.notifier.add(name, listener, { once: false });
    return this;
  }

  /** @template {keyof Events} Name @param {Name} name @param {import("../types").Listener<Name>} listener */
  once(name, listener) {
    this.#store.notifier.add(name, listener, { once: true });
    return this;
  }

  /** @template {keyof Events} Name @param {Name} name @param {import("../types").Listener<Name>} listener */
  off(name, listener) {
    this.#store.notifier.remove(name, listener);
    return this;
  }

  /** @type {<T>(flag: FlagKey, defaultValue: T, context: Context | undefined, hasType: TypeCheck) => T} */
  #value(flag, defaultValue, context, hasType) {
    const { value } = this.#evaluate(keyOf(flag), context);
    return value !== undefined && hasType(value) ? /** @type {any} */ (value) : defaultValue;
  }

  /**
   * @template T
   * @param {FlagKey} flag @param {T} defaultValue @param {Context | undefined} context @param {TypeCheck} hasType
   * @returns {import("../types").Details<T>}
   */
  #details(flag, defaultValue, context, hasType) {
    const flagKey = keyOf(flag);
    const { ruleset, state } = this.#store;
    const flagMetadata = ruleset.flags.get(flagKey)?.metadata ?? NO_METADATA;
    const { revision } = ruleset;
    const outcome = this.#evaluate(flagKey, context);
    if (outcome.errorCode === undefined && hasType(outcome.value)) {
      const reason = state === "cached" ? "CACHED" : state === "stale" ? "STALE" : outcome.reason;
      const value = /** @type {any} */ (outcome.value);
      return { flagKey, value, variant: outcome.variant, reason, flagMetadata, revision };
    }
    const { errorCode, errorMessage } = outcome.errorCode === undefined ? FAILURES.typeMismatch : outcome;
    return { flagKey, value: defaultValue, reason: "ERROR", errorCode, errorMessage, flagMetadata, revision };
  }

  /** @param {string} key @param {Context | undefined} context */
  #evaluate(key, context) {
    const evaluation = this.#begin(context);
    const outcome = this.#run(key, evaluation);
    const isRepeated = this.#scopes?.getStore()?.note(key, evaluation, outcome) === false;
    if (!isRepeated) this.#recorder?.evaluated(key, evaluation, outcome);
    return outcome;
  }

  /** @param {Context | undefined} context */
  #evaluateAll(context) {
    return this.#store.hasFlags ? evaluateAll(this.#store.ruleset, () => this.#begin(context)) : undefined;
  }

  /** @param {Context | undefined} context */
  #begin(context) {
    return new Evaluation(this.#store.ruleset, this.#store.clock, this.#complete(context), this.#defaults);
  }

  /** @param {Context | undefined} context */
  #complete(context) {
    return this.#scopes?.getStore()?.complete(context) ?? context;
  }

  /** @param {string} key @param {Evaluation} evaluation */
  #run(key, evaluation) {
    if (!this.#store.hasFlags) return FAILURES.notReady;
    const outcome = evaluation.run(key);
    if (outcome.errorCode !== undefined) this.#store.complain(key, outcome);
    return outcome;
  }
}

/** @param {FlagKey} flag */
function keyOf(flag) {
  return typeof flag === "string" ? flag : flag?.key;
}

/** @type {(defaultValue: unknown) => TypeCheck} */
function checkLike(defaultValue) {
  const type = typeof defaultValue;
  if (type === "boolean" || type === "string" || type === "number") return IS[type];
  return IS.object(defaultValue) ? IS.object : IS.any;
}

module.exports = { Flags, TIMEOUT, keyOf };
