"use strict";

const { isPlain, readContext } = require("./evaluation/context");
const { Evaluation } = require("./evaluation/evaluation");
const { FAILURES } = require("./evaluation/outcome");
const { evaluateAll, toBootstrap, toFlagValues } = require("./front-end");
const { Mistakes } = require("./mistakes");
const { checked } = require("./options");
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
 * @property {(key: string, evaluation: Evaluation, code: string) => void} [failed]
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
/** @typedef {import("node:async_hooks").AsyncLocalStorage<import("./request-scope").RequestScope>} Scopes */
/** @typedef {{ scopes?: Scopes }} Requests Has scopes only with a middleware. */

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

/** The methods that all clients share. `types/index.d.ts` documents them. */
class Flags {
  #store;
  #recorder;
  #defaults;
  #requests;
  #mistakes;

  /**
   * @param {import("./store").Store} store
   * @param {Recorder} [recorder]
   * @param {Context} [defaultContext]
   * @param {Requests} requests
   */
  constructor(store, recorder, defaultContext, requests = {}) {
    this.#store = store;
    this.#recorder = recorder;
    const defaults = defaultContext && checked("defaultContext", () => readContext(defaultContext));
    this.#defaults = defaults && isPlain(defaults) ? { ...defaults } : defaults;
    this.#requests = requests;
    this.#mistakes = new Mistakes(store.notifier);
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
    if (outcome?.errorCode) this.#mistakes.failed(flagKey, outcome);
    const had = outcome && this.#scope?.variantOf(/** @type {string} */ (flagKey), evaluation);
    const event = { name, value, flagKey, variant: variant ?? had ?? outcome?.variant, metadata, outcome };
    this.#recorder?.tracked(event, evaluation);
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
    const { value } = this.#evaluate(keyOf(flag), defaultValue, context, hasType);
    return /** @type {any} */ (value === undefined ? fallback(defaultValue, context, hasType) : value);
  }

  /**
   * @template T
   * @param {FlagKey} flag @param {T} defaultValue @param {Context | undefined} context @param {TypeCheck} hasType
   * @returns {import("../types").Details<T>}
   */
  #details(flag, defaultValue, context, hasType) {
    const flagKey = keyOf(flag);
    const { ruleset, recentState: state } = this.#store;
    const flagMetadata = ruleset.flags.get(flagKey)?.metadata ?? NO_METADATA;
    const { revision } = ruleset;
    const outcome = this.#evaluate(flagKey, defaultValue, context, hasType);
    if (outcome.errorCode === undefined) {
      const reason = state === "cached" ? "CACHED" : state === "stale" ? "STALE" : outcome.reason;
      const value = /** @type {any} */ (outcome.value);
      return { flagKey, value, variant: outcome.variant, reason, flagMetadata, revision };
    }
    const { errorCode, errorMessage } = outcome;
    const value = fallback(defaultValue, context, hasType);
    return { flagKey, value, reason: "ERROR", errorCode, errorMessage, flagMetadata, revision };
  }

  /** @type {(key: string, defaultValue: any, context: Context | undefined, hasType: TypeCheck) => Outcome} */
  #evaluate(key, defaultValue, context, hasType) {
    const evaluation = this.#begin(context);
    const outcome = this.#run(key, evaluation);
    const isRepeated = this.#scope?.note(key, evaluation, outcome) === false;
    if (!isRepeated) this.#recorder?.evaluated(key, evaluation, outcome);
    let result = outcome.errorCode !== undefined || hasType(outcome.value) ? outcome : FAILURES.typeMismatch;
    if (IS.object(defaultValue) && (hasType !== IS.object || "targetingKey" in defaultValue)) {
      if (result === FAILURES.unreadableContext) result = FAILURES.swappedContext;
      this.#mistakes.failed(key, FAILURES.swappedContext);
    }
    if (evaluation.unusable !== undefined) this.#mistakes.ignored(key, evaluation.unusable);
    if (result.errorCode === undefined) return result;
    this.#mistakes.failed(key, result);
    const hasFailedBefore = this.#scope?.noteFailure(key, evaluation, outcome) === false;
    if (!hasFailedBefore) this.#recorder?.failed?.(key, evaluation, result.errorCode);
    return result;
  }

  /** @param {Context | undefined} context */
  #evaluateAll(context) {
    if (!this.#store.hasFlags) return undefined;
    const outcomes = evaluateAll(this.#store.ruleset, () => this.#begin(context));
    const invalid = outcomes.find(([, { errorCode }]) => errorCode === "INVALID_CONTEXT");
    if (invalid) this.#mistakes.failed(...invalid);
    return outcomes;
  }

  get #scope() {
    return this.#requests.scopes?.getStore();
  }

  /** @param {Context | undefined} context */
  #begin(context) {
    return new Evaluation(this.#store.ruleset, this.#store.clock, this.#complete(context), this.#defaults);
  }

  /** @param {Context | undefined} context */
  #complete(context) {
    return this.#scope?.complete(context) ?? context;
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

/**
 * Returns the default value. If the caller has swapped it with the context, a truthy object must not enable a feature.
 *
 * @type {<T>(defaultValue: T, context: any, hasType: TypeCheck) => T}
 */
function fallback(defaultValue, context, hasType) {
  return hasType !== IS.object && IS.object(defaultValue) && hasType(context) ? context : defaultValue;
}

/** @type {(defaultValue: unknown) => TypeCheck} */
function checkLike(defaultValue) {
  const type = typeof defaultValue;
  if (type === "boolean" || type === "string" || type === "number") return IS[type];
  return IS.object(defaultValue) ? IS.object : IS.any;
}

module.exports = { Flags, TIMEOUT, keyOf };
