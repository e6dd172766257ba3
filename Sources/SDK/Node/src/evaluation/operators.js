"use strict";

const { byteLength } = require("../utf8");
const { isInNetwork, toAddress, toNetwork } = require("./address");
const { foldCase } = require("./case-folding");
const { compileHashing, toBuckets } = require("./hashing");
const { FAILURES } = require("./outcome");
const { Pattern } = require("./pattern");
const { toTime } = require("./time");
const { exceeds, isObject, toNumber, toText, toUnit } = require("./values");
const { FAILS, HOLDS, UNDECIDED, UNKNOWN } = require("./verdict");
const { compareVersions, toVersion } = require("./version");

/** @typedef {import("../../types").Clause} Clause */
/** @typedef {(value: unknown, evaluation: import("./evaluation").Evaluation) => number} Comparison */
/** @typedef {(clause: Clause) => Comparison | undefined} Operator Gives nothing if it can use none of the values. */

const TEXT_BYTES_MAX = 8192;
const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;
const DECIMAL_BYTES_MAX = 256;

/** @type {ReadonlyMap<string, Operator>} */
const OPERATORS = new Map([
  ["in", isAmong],
  ["starts_with", textOperator((text, part) => text.startsWith(part))],
  ["ends_with", textOperator((text, part) => text.endsWith(part))],
  ["contains", textOperator((text, part) => text.includes(part), TEXT_BYTES_MAX)],
  ["matches", matches],
  ["number_equal", numberOperator((one, other) => one === other)],
  ["number_less", numberOperator((one, other) => one < other)],
  ["number_less_or_equal", numberOperator((one, other) => one <= other)],
  ["number_greater", numberOperator((one, other) => one > other)],
  ["number_greater_or_equal", numberOperator((one, other) => one >= other)],
  ["before", (clause) => compare(usable(clause, toTime), toTime, (one, other) => one < other)],
  ["after", (clause) => compare(usable(clause, toTime), toTime, (one, other) => one > other)],
  ["semver_equal", versionOperator((order) => order === 0)],
  ["semver_less", versionOperator((order) => order < 0)],
  ["semver_less_or_equal", versionOperator((order) => order <= 0)],
  ["semver_greater", versionOperator((order) => order > 0)],
  ["semver_greater_or_equal", versionOperator((order) => order >= 0)],
  ["cidr", (clause) => compare(usable(clause, toNetwork), toAddress, isInNetwork)],
  ["position", (clause) => compare(usable(clause, toRange), toUnit, (unit, contains) => contains(unit))],
]);

/**
 * Converts the values of a clause, and drops those that have no conversion.
 *
 * @template T
 * @param {Clause} clause
 * @param {(value: unknown, index: number) => T | undefined} convert
 */
function usable(clause, convert) {
  return /** @type {T[]} */ ((clause.values ?? []).map(convert).filter((value) => value !== undefined));
}

/**
 * @template Attribute, Operand
 * @param {Operand[]} operands
 * @param {(value: unknown) => Attribute | undefined} convert
 * @param {(attribute: Attribute, operand: Operand) => boolean} isTrue
 * @returns {Comparison | undefined}
 */
function compare(operands, convert, isTrue) {
  if (operands.length === 0) return undefined;
  return (value) => {
    const attribute = convert(value);
    if (attribute === undefined) return UNDECIDED;
    for (const operand of operands) if (isTrue(attribute, operand)) return HOLDS;
    return FAILS;
  };
}

/** @type {Operator} */
function isAmong(clause) {
  const convert = folding(clause, clause.lenient ? toText : toScalar);
  const operands = new Set(usable(clause, convert));
  if (operands.size === 0) return undefined;
  const hasNumbers = [...operands].some((operand) => typeof operand === "number");
  return (value) => {
    const attribute = convert(value);
    if (attribute === undefined) return UNDECIDED;
    return operands.has(attribute) || (hasNumbers && operands.has(toNumber(value) ?? NaN)) ? HOLDS : FAILS;
  };
}

/**
 * @param {(text: string, part: string) => boolean} isTrue
 * @returns {Operator}
 */
function textOperator(isTrue, bytesMax = Infinity) {
  return (clause) => {
    const convert = folding(clause, clause.lenient ? toText : toString);
    const comparison = compare(usable(clause, convert), convert, isTrue);
    if (!comparison || bytesMax === Infinity) return comparison;
    return (value, evaluation) =>
      typeof value === "string" && exceeds(value, bytesMax) ? UNKNOWN : comparison(value, evaluation);
  };
}

/** @type {(isTrue: (one: number, other: number) => boolean) => Operator} */
function numberOperator(isTrue) {
  return (clause) => compare(usable(clause, toNumber), clause.lenient ? toLenientNumber : toNumber, isTrue);
}

/** @type {(isTrue: (order: number) => boolean) => Operator} */
function versionOperator(isTrue) {
  return (clause) => {
    const convert = (/** @type {unknown} */ value) => toVersion(value, clause.lenient === true);
    return compare(usable(clause, convert), convert, (one, other) => isTrue(compareVersions(one, other)));
  };
}

/** @type {Operator} */
function matches(clause) {
  const patterns = usable(clause, (value, index) => {
    if (typeof value !== "string") return undefined;
    const program = clause.programs?.[index];
    return program ? new Pattern(program) : null;
  });
  if (patterns.length === 0) return undefined;
  const convert = clause.lenient ? toText : toString;
  return (value, evaluation) => {
    const text = convert(value);
    if (text === undefined) return UNDECIDED;
    const bytes = byteLength(text);
    const isTooLong = bytes > TEXT_BYTES_MAX;
    for (const pattern of patterns) {
      if (pattern === null) throw FAILURES.missingProgram;
      if (!evaluation.pay(1 + (isTooLong ? 1000 : Math.floor((bytes * pattern.size) / 4096)))) return UNKNOWN;
      if (!isTooLong && pattern.matches(text)) return HOLDS;
    }
    return isTooLong ? UNKNOWN : FAILS;
  };
}

/**
 * Adds case folding to a conversion, if the clause ignores case.
 *
 * @template T
 * @param {Clause} clause
 * @param {(value: unknown) => T} convert
 * @returns {(value: unknown) => T | string}
 */
function folding(clause, convert) {
  if (!clause.ignore_case) return convert;
  return (value) => {
    const converted = convert(value);
    return typeof converted === "string" ? foldCase(converted) : converted;
  };
}

/** @param {unknown} value */
function toString(value) {
  return typeof value === "string" ? value : undefined;
}

/** @param {unknown} value */
function toScalar(value) {
  return typeof value === "string" || typeof value === "boolean" ? value : toNumber(value);
}

/** @param {unknown} value */
function toLenientNumber(value) {
  const isDecimal = typeof value === "string" && value.length <= DECIMAL_BYTES_MAX && DECIMAL.test(value);
  return toNumber(isDecimal ? Number(value) : value);
}

/**
 * Compiles a value of the operator `position`.
 *
 * @param {unknown} value
 * @returns {((unit: string) => boolean) | undefined}
 */
function toRange(value) {
  if (!isObject(value)) return undefined;
  const percentages = [value.from ?? 0, value.to ?? 100];
  if (!percentages.every((percent) => typeof percent === "number" && percent >= 0 && percent <= 100)) return undefined;
  const [from, to] = percentages.map(toBuckets);
  const hash = compileHashing(value.hashing);
  return hash && ((unit) => {
    const bucket = hash(unit);
    return bucket >= from && bucket < to;
  });
}

module.exports = { OPERATORS };
