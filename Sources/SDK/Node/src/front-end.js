"use strict";

// The values with which a web page starts.

const { readContext } = require("./evaluation/context");
const { normalize } = require("./evaluation/values");

/** @typedef {[key: string, outcome: import("./evaluation/outcome").Outcome][]} Outcomes */

const UNSAFE_IN_SCRIPT = /[<\u2028\u2029]/g;

/**
 * Evaluates the flags that a page may see, in the order of their keys.
 *
 * @param {import("./evaluation/ruleset").Ruleset} ruleset
 * @param {() => import("./evaluation/evaluation").Evaluation} begin
 * @returns {Outcomes}
 */
function evaluateAll(ruleset, begin) {
  const keys = [...ruleset.flags.values()].filter((flag) => flag.isClientSide).map((flag) => flag.key);
  return keys.sort().map((key) => [key, begin().run(key)]);
}

/**
 * @param {Outcomes} outcomes
 * @param {number} revision
 * @returns {import("../types").FlagValues}
 */
function toFlagValues(outcomes, revision) {
  const flags = outcomes.map(([key, { value, reason, variant, errorCode }]) =>
    (errorCode ? { key, errorCode } : { key, value, reason, variant }));
  const escape = (/** @type {string} */ character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return { revision, flags, json: JSON.stringify({ flags }).replace(UNSAFE_IN_SCRIPT, escape) };
}

/**
 * @param {Outcomes} outcomes
 * @param {import("../types").Context | undefined} context
 * @returns {import("../types").Bootstrap}
 */
function toBootstrap(outcomes, context) {
  const flags = outcomes.map(([key, { value = null, variant = null, reason, errorCode = null }]) =>
    ({ key, value, variant, reason, error_code: errorCode }));
  return { user: userOf(context), flags };
}

/**
 * Names a user as the browser SDK does, which ignores the values of another one.
 *
 * @param {import("../types").Context | undefined} context
 */
function userOf(context) {
  try {
    const { targetingKey, company } = readContext(context ?? {});
    const fields = [targetingKey, company];
    return JSON.stringify(fields.map((field) => (typeof field === "bigint" ? normalize(field) : field)));
  } catch {
    return "unknown";
  }
}

module.exports = { evaluateAll, toBootstrap, toFlagValues };
