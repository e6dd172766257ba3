"use strict";

const { load } = require("./sdk");

const { Evaluation } = load("./evaluation/evaluation");

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const LONG_INTEGER = /^-?\d{16,}$/;
const MARK = "\0bigint";

/** Parses JSON, with long integers as `bigint`. */
function parseExactly(text) {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  const mark = (token) => (LONG_INTEGER.test(token) ? JSON.stringify({ [MARK]: token }) : token);
  return JSON.parse(text.replace(STRING_OR_NUMBER, mark), (_, value) => (value?.[MARK] ? BigInt(value[MARK]) : value));
}

/** Evaluates a case of the conformance suite. */
function evaluateCase(ruleset, { flag, context, time }) {
  const evaluation = new Evaluation(ruleset, { now: () => Number(time) }, context);
  const outcome = evaluation.run(flag);
  const { value, variant, reason, errorCode } = outcome;
  const { unit, arm, bypass } = evaluation.flag?.phase?.exposureOf(evaluation, outcome) ?? {};
  const exposure = unit === undefined ? undefined : bypass === undefined ? { unit, arm } : { unit, bypass };
  return { value, variant, reason, error: errorCode, exposure };
}

module.exports = { evaluateCase, parseExactly };
