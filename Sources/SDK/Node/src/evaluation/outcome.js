"use strict";

/** @typedef {import("../../types").ErrorCode} ErrorCode */
/** @typedef {import("../../types").JSONValue} JSONValue */
/** @typedef {import("../../types").Reason} Reason */

/** The evaluation level of the specification that this SDK implements. */
const LEVEL = 2;

/**
 * The result of an evaluation. Each is created once, when its flag is compiled.
 *
 * An error that also ends the evaluation of dependent flags is thrown instead of returned.
 */
class Outcome {
  /**
   * @param {Reason} reason
   * @param {{ variant?: string, value?: JSONValue, errorCode?: ErrorCode, errorMessage?: string }} result
   */
  constructor(reason, { variant, value, errorCode, errorMessage }) {
    this.reason = reason;
    this.variant = variant;
    this.value = value;
    this.errorCode = errorCode;
    this.errorMessage = errorMessage;
  }
}

/** @type {(errorCode: ErrorCode, errorMessage: string) => Outcome} */
const failure = (errorCode, errorMessage) => new Outcome("ERROR", { errorCode, errorMessage });

const FAILURES = {
  notReady: failure("PROVIDER_NOT_READY", "the client has no flags yet"),
  notFound: failure("FLAG_NOT_FOUND", "the flag does not exist or is archived"),
  typeMismatch: failure("TYPE_MISMATCH", "the flag's value has another type"),
  missingUnit: failure("TARGETING_KEY_MISSING", "the context lacks the attribute that the percentage is computed from"),
  unreadableContext: failure("INVALID_CONTEXT", "the context is not an object, or one of its getters threw"),
  promisedContext: failure("INVALID_CONTEXT", "the context is a promise"),
  swappedContext: failure("INVALID_CONTEXT", "the context is in the place of the default value"),
  invalidUnicode: failure("INVALID_CONTEXT", "a string of the context is not valid Unicode"),
  missingVariation: failure("GENERAL", "the flag serves a variation that it does not have"),
  malformed: failure("GENERAL", "the flag or one of its segments is malformed"),
  laterLevel: failure("GENERAL", `the flag needs an evaluation level above ${LEVEL}: upgrade @bandera/node`),
  missingProgram: failure(
    "GENERAL",
    "a pattern has no program: remove what is not portable, such as a look-ahead; " +
      "in a file or a test, take the definition from 'bandera export -o json --compiled'",
  ),
};

module.exports = { FAILURES, LEVEL, Outcome };
