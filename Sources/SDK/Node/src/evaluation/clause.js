"use strict";

const { isSupported } = require("./compilation");
const { OPERATORS } = require("./operators");
const { compileReference } = require("./reference");
const { normalize, normalizeNumber, normalizeTime } = require("./values");
const { FAILS, HOLDS, UNDECIDED, UNKNOWN, anyOf } = require("./verdict");

/** @typedef {import("../../types").Clause} Clause */
/** @typedef {(evaluation: import("./evaluation").Evaluation, depth: number) => number} Test Gives a verdict. */

const SEGMENT_DEPTH_MAX = 8;

/**
 * Compiles a clause to a test that holds if the clause is met.
 *
 * @param {Clause} clause
 * @returns {Test}
 */
function compileClause(clause) {
  const test = compileComparison(clause) ?? (() => UNKNOWN);
  if (!clause.negate) return test;
  return (evaluation, depth) => {
    const verdict = test(evaluation, depth);
    return verdict === HOLDS ? FAILS : verdict === FAILS ? HOLDS : verdict;
  };
}

/** @type {(clause: Clause) => Test | undefined} */
function compileComparison(clause) {
  if (clause.operator === "segment") return compileMembership(segmentsOf(clause));
  const convert = conversionFor(String(clause.operator));
  const read = compileReference(clause.attribute, convert);
  if (clause.operator === "exists") return (evaluation) => (read(evaluation) === undefined ? FAILS : HOLDS);
  const compare = OPERATORS.get(clause.operator)?.(clause);
  return compare && ((evaluation) => {
    const value = read(evaluation);
    if (value === undefined) return UNDECIDED;
    if (typeof value !== "object") return compare(value, evaluation);
    const verdict = Array.isArray(value) ? anyOf(value, (element) => compare(convert(element), evaluation)) : UNDECIDED;
    if (verdict === UNDECIDED) evaluation.unusable = clause.attribute;
    return verdict;
  });
}

/** @param {string} operator */
function conversionFor(operator) {
  if (operator === "before" || operator === "after") return normalizeTime;
  return operator.startsWith("number_") ? normalizeNumber : normalize;
}

/** @type {(keys: string[]) => Test | undefined} */
function compileMembership(keys) {
  if (keys.length === 0) return undefined;
  return (evaluation, depth) => {
    if (depth >= SEGMENT_DEPTH_MAX) return UNKNOWN;
    return anyOf(keys, (key) => {
      const segment = evaluation.pay(1) && evaluation.ruleset.segments.get(key);
      return segment ? segment.test(evaluation, depth + 1) : UNKNOWN;
    });
  };
}

/** @param {Clause} clause */
function segmentsOf({ operator, values }) {
  if (operator !== "segment") return [];
  return /** @type {string[]} */ ((values ?? []).filter((key) => typeof key === "string"));
}

/**
 * Returns the keys of the segments that rules name.
 *
 * @param {{ clauses?: Clause[] }[] | undefined} rules
 */
function segmentsOfRules(rules) {
  return (rules ?? []).flatMap((rule) => (rule.clauses ?? []).flatMap(segmentsOf));
}

/**
 * Whether a flag or a segment has a pattern without a program. The definition can be malformed.
 *
 * @param {{ level?: number, rules?: { clauses?: Clause[] }[] }} definition
 */
function lacksProgram(definition) {
  const lacks = (/** @type {Clause} */ clause) => clause?.operator === "matches"
    && some(clause.values, (value, index) => typeof value === "string" && !clause.programs?.[index]);
  return isSupported(definition) && some(definition.rules, (rule) => some(rule?.clauses, lacks));
}

/** @type {<T>(list: T[] | undefined, test: (element: T, index: number) => boolean) => boolean} */
function some(list, test) {
  return Array.isArray(list) && list.some(test);
}

module.exports = { compileClause, lacksProgram, segmentsOfRules };
