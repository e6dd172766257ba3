"use strict";

const { FAILURES, LEVEL } = require("./outcome");

/**
 * Whether this SDK understands the level of a flag or a segment.
 *
 * @param {{ level?: number }} definition
 */
function isSupported(definition) {
  return (definition.level ?? 1) <= LEVEL;
}

/**
 * Compiles a flag or a segment. If that is impossible, the result ends every evaluation that reaches it.
 *
 * @template {{ level?: number }} Definition
 * @template Compiled
 * @param {Definition} definition
 * @param {(definition: Definition) => Compiled} compile
 * @returns {Compiled | (() => never)}
 */
function compileOrFail(definition, compile) {
  if (!isSupported(definition)) return failing(FAILURES.laterLevel);
  try {
    return compile(definition);
  } catch {
    return failing(FAILURES.malformed);
  }
}

/** @type {(outcome: import("./outcome").Outcome) => () => never} */
function failing(outcome) {
  return () => {
    throw outcome;
  };
}

module.exports = { compileOrFail, isSupported };
