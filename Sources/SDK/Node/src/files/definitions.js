"use strict";

// Checks of definitions that no node has checked. They find the slips that would silently give other values.

const { isSupported } = require("../evaluation/compilation");
const { OPERATORS } = require("../evaluation/operators");
const { compileSegment } = require("../evaluation/segment");
const { compileFlag } = require("../evaluation/steps");
const { toTime } = require("../evaluation/time");
const { isObject } = require("../evaluation/values");
const { Variations } = require("../evaluation/variations");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {(value: any, path: string) => void} Check Throws if the value is invalid. */

/** @type {(description: string, isValid: (value: any) => boolean) => Check} */
const must = (description, isValid) => (value, path) => {
  if (!isValid(value)) throw new Error(`${path} must be ${description}`);
};
const string = must("a string", (value) => typeof value === "string");
const boolean = must("true or false", (value) => typeof value === "boolean");
const notNull = must("a value other than null", (value) => value !== undefined && value !== null);
const percentage = must("a number from 0 to 100", (value) => typeof value === "number" && value >= 0 && value <= 100);
const time = must("an RFC 3339 time with an offset", (value) => toTime(value) !== undefined);
/** @type {(...names: string[]) => Check} */
const oneOf = (...names) => must(`one of ${names.join(", ")}`, (value) => names.includes(value));

/** @type {(check?: Check) => Check} */
const list = (check) => (value, path) => {
  must("a list", Array.isArray)(value, path);
  for (const [index, element] of value.entries()) check?.(element, `${path}[${index}]`);
};

/** @type {(required: Record<string, Check>, optional?: Record<string, Check>) => Check} */
const object = (required, optional) => (value, path) => {
  must("an object", isObject)(value, path);
  for (const [name, check] of Object.entries({ ...required, ...optional })) {
    if (name in required || (value[name] ?? null) !== null) check(value[name], `${path}.${name}`);
  }
};

const strings = list(string);
const weights = list(object({ variation: string }, { weight: percentage }));
const clauses = list(object(
  { operator: oneOf(...OPERATORS.keys(), "exists", "segment") },
  { attribute: string, values: list(), negate: boolean, ignore_case: boolean, lenient: boolean },
));
const segment = object({ key: string }, {
  attribute: string,
  included: strings,
  excluded: strings,
  rules: list(object({}, { clauses })),
});
const flag = object({ key: string }, {
  enabled: boolean,
  client_side: boolean,
  status: oneOf("draft", "active", "paused", "completed", "rolled_back"),
  start_date: time,
  end_date: time,
  variations: list(object({ name: string, value: notNull })),
  prerequisites: list(object({ flag: string, variations: strings })),
  overrides: list(object({ level: string, variation: string }, { subject: string, locked: boolean })),
  targets: list(object({ variation: string }, { attribute: string, values: strings })),
  target_plans: strings,
  target_roles: strings,
  target_companies: strings,
  target_regions: strings,
  rules: list(object({ serve: object({}, { variation: string, weights }) }, { clauses })),
  rollout_percentage: percentage,
  weights,
  salt: string,
  bucket_by: string,
});

/** @type {(definition: FlagDefinition) => FlagDefinition} */
function checkFlag(definition) {
  const path = `flag '${definition?.key}'`;
  if (isObject(definition) && !isSupported(definition)) return definition;
  flag(definition, path);
  if (!new Variations(definition).isComplete) throw new Error(`${path} lacks its on or its off variation`);
  compileFlag(definition);
  return definition;
}

/** @type {(definition: import("../../types").SegmentDefinition) => import("../../types").SegmentDefinition} */
function checkSegment(definition) {
  if (isObject(definition) && !isSupported(definition)) return definition;
  segment(definition, `segment '${definition?.key}'`);
  compileSegment(definition);
  return definition;
}

/**
 * Defines a flag that gives everybody one value.
 *
 * @param {string} key
 * @param {import("../../types").JSONValue} value
 * @returns {FlagDefinition}
 */
function constantFlag(key, value) {
  return { key, enabled: true, status: "active", rollout_percentage: 100, variations: [{ name: "value", value }] };
}

module.exports = { checkFlag, checkSegment, constantFlag };
