"use strict";

const { compileClause, segmentsOfRules } = require("./clause");
const { compileOrFail, isSupported } = require("./compilation");
const { compileReference } = require("./reference");
const { containsUnit } = require("./values");
const { FAILS, HOLDS, UNKNOWN, anyOf } = require("./verdict");

/** @typedef {import("../../types").SegmentDefinition} SegmentDefinition */
/** @typedef {import("./clause").Test} Test */

/** A segment of a ruleset. It is compiled at its first use. */
class Segment {
  /** @param {SegmentDefinition} definition */
  constructor(definition) {
    this.key = definition.key;
    this.definition = definition;
    /** The keys of the segments that this one names. */
    this.segments = isSupported(definition) ? segmentsOfRules(definition.rules) : [];
    /** @type {Test} */
    this.test = (evaluation, depth) => {
      this.test = compileOrFail(definition, compileSegment);
      return this.test(evaluation, depth);
    };
  }
}

/** @type {(definition: SegmentDefinition) => Test} */
function compileSegment(definition) {
  const read = compileReference(definition.attribute);
  const excluded = new Set(definition.excluded);
  const included = new Set(definition.included);
  const rules = (definition.rules ?? []).map((rule) => (rule.clauses ?? []).map(compileClause));
  return (evaluation, depth) => {
    const value = read(evaluation);
    if (containsUnit(excluded, value)) return FAILS;
    if (containsUnit(included, value)) return HOLDS;
    return anyOf(rules, (clauses) => allOf(clauses, evaluation, depth));
  };
}

/** @type {(clauses: Test[], ...call: Parameters<Test>) => number} */
function allOf(clauses, evaluation, depth) {
  let result = HOLDS;
  for (const clause of clauses) {
    const verdict = clause(evaluation, depth);
    if (verdict === UNKNOWN) result = UNKNOWN;
    else if (verdict !== HOLDS) return FAILS;
  }
  return result;
}

module.exports = { Segment, compileSegment };
