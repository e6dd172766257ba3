"use strict";

const { BanderaError, messageOf } = require("./errors");
const { lacksProgram } = require("./evaluation/clause");
const { FAILURES } = require("./evaluation/outcome");
const { FIELDS } = require("./evaluation/reference");
const { flagChange, segmentChange } = require("./evaluation/ruleset");
const { isObject, normalize, toText } = require("./evaluation/values");
const { Variations } = require("./evaluation/variations");
const { checkFlag, checkSegment, constantFlag } = require("./files/definitions");
const { readFlagFile } = require("./files/flag-file");
const { keyOf } = require("./flags");
const { Notifier } = require("./notifier");
const { checkOptions, checked } = require("./options");
const { ServerFlags } = require("./server-flags");
const { Store } = require("./store");

/** @typedef {import("../types").FlagKey} FlagKey */
/** @typedef {import("../types").JSONValue} JSONValue */
/** @typedef {import("./evaluation/ruleset").Change} Change */

/** `types/testing.d.ts` documents this class. */
class InMemoryFlags extends ServerFlags {
  /** @type {import("../types/testing").RecordedEvaluation[]} */
  evaluations = [];
  /** @type {import("../types/testing").RecordedEvent[]} */
  events = [];
  /** @type {Date | undefined} */
  time;
  #store;

  /** @param {Pick<import("../types").Options, "flagFile" | "environment" | "defaultContext" | "logger">} options */
  constructor(options = {}) {
    checkOptions(options);
    const { flagFile, environment, defaultContext, logger = console } = options;
    const store = new Store(new Notifier(logger), { now: () => this.time?.getTime() ?? Date.now() });
    /** @type {import("./flags").Recorder} */
    const recorder = {
      evaluated: (flagKey, { context }, { value, variant, reason, errorCode }) => {
        this.evaluations.push(withoutUndefined({ flagKey, context, value, variant, reason, errorCode }));
      },
      tracked: ({ name, flagKey, variant, value, metadata }, { context }) => {
        this.events.push(withoutUndefined({ event: name, context, flagKey, variant, value, metadata }));
      },
    };
    super(store, recorder, defaultContext);
    this.#store = store;
    if (flagFile) store.replace(checked("flagFile", () => readFlagFile(flagFile, environment)));
    store.setState("live");
  }

  /** @param {FlagKey} flag @param {JSONValue} value @param {import("../types/testing").Audience} [audience] */
  set(flag, value, audience) {
    const key = keyOf(flag);
    if (!audience) return this.define(constantFlag(key, value));
    const previous = this.#store.ruleset.flags.get(key)?.definition ?? constantFlag(key, valueOfOthers(flag, value));
    return this.define(withFirstRule(previous, value, audience));
  }

  /** @param {import("../types").FlagDefinition} flag */
  define(flag) {
    return this.#apply(() => flagChange(checkPrograms(checkFlag(copy(flag)))));
  }

  /** @param {import("../types").SegmentDefinition} segment */
  defineSegment(segment) {
    return this.#apply(() => segmentChange(checkPrograms(checkSegment(copy(segment)))));
  }

  /** @param {FlagKey} flag */
  remove(flag) {
    return this.#apply(() => ({ kind: "flag", key: keyOf(flag) }));
  }

  /** @param {import("../types").State} state */
  setState(state) {
    this.#store.setState(state);
    return this;
  }

  clearRecords() {
    this.evaluations.length = 0;
    this.events.length = 0;
  }

  async flush() {}

  async close() {
    this.#store.close();
  }

  /** @param {() => Change} makeChange */
  #apply(makeChange) {
    try {
      this.#store.apply([makeChange()], this.revision + 1);
    } catch (error) {
      throw new BanderaError("invalidConfiguration", `the definition is invalid: ${messageOf(error)}`);
    }
    return this;
  }
}

/** @param {FlagKey} flag @param {JSONValue} value */
function valueOfOthers(flag, value) {
  if (typeof flag !== "string") return /** @type {JSONValue} */ (flag.default);
  if (typeof value === "boolean") return false;
  throw new BanderaError("invalidConfiguration", `set a value of '${flag}' for everybody first`);
}

/**
 * @param {import("../types").FlagDefinition} flag
 * @param {JSONValue} value
 * @param {import("../types/testing").Audience} audience
 */
function withFirstRule(flag, value, audience) {
  const { list, on, off } = new Variations(flag);
  const variation = `value-${list.length + 1}`;
  const clauses = Object.entries(audience).flatMap(([attribute, wanted]) => clausesOf(attribute, wanted));
  return {
    ...flag,
    variations: [...list, { name: variation, value }],
    on_variation: on,
    off_variation: off,
    rules: [{ clauses, serve: { variation } }, ...(flag.rules ?? [])],
  };
}

/** @type {(attribute: string, wanted: unknown) => import("../types").Clause[]} */
function clausesOf(attribute, wanted) {
  const value = normalize(wanted);
  const members = value instanceof Map ? [...value] : isObject(value) ? Object.entries(value) : [];
  if (members.length > 0 && !FIELDS.has(attribute)) {
    const path = attribute.startsWith("/") ? attribute : step(attribute);
    return members.flatMap(([name, member]) => clausesOf(path + step(String(name)), member));
  }
  const values = /** @type {JSONValue[]} */ (Array.isArray(value) ? value.map(normalize) : [value]);
  if (values.length === 0 || values.some((one) => toText(one) === undefined || (one === "" && FIELDS.has(attribute)))) {
    const message = `no context can match '${attribute}': give a string, a number, a Boolean or a list of them`;
    throw new BanderaError("invalidConfiguration", message);
  }
  return [{ attribute, operator: "in", values, lenient: FIELDS.has(attribute) }];
}

/** @param {string} name */
function step(name) {
  return `/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`;
}

/** @type {<T extends { key: string }>(definition: T) => T} */
function checkPrograms(definition) {
  if (lacksProgram(/** @type {object} */ (definition))) {
    throw new Error(`in '${definition.key}', ${FAILURES.missingProgram.errorMessage}`);
  }
  return definition;
}

/** @type {<T>(value: T) => T} The ruleset freezes its values, so it must not share them with the test. */
function copy(value) {
  return JSON.parse(JSON.stringify(value));
}

/** @type {<T extends object>(object: T) => T} Lets a test compare a record with a short literal. */
function withoutUndefined(object) {
  return /** @type {any} */ (Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)));
}

module.exports = { InMemoryFlags };
