"use strict";

const { isObject, member, normalize } = require("./values");

/** @typedef {(evaluation: import("./evaluation").Evaluation) => unknown} Reader */

/** @type {ReadonlyMap<string, Reader>} */
const FIELDS = new Map([
  ["targetingKey", (evaluation) => normalize(evaluation.targetingKey)],
  ["company", (evaluation) => normalize(evaluation.company)],
  ["plan", (evaluation) => normalize(evaluation.plan)],
  ["role", (evaluation) => normalize(evaluation.role)],
  ["region", (evaluation) => normalize(evaluation.region)],
]);

/**
 * Compiles the name of a field or an attribute, or a path (RFC 6901).
 *
 * @param {string | undefined} reference
 * @returns {Reader}
 */
function compileReference(reference) {
  if (!reference?.startsWith("/")) return compileName(reference || "targetingKey");
  const [first, ...rest] = reference.slice(1).split("/").map(unescapeStep);
  if (first === "" || /~(?![01])/.test(reference) || (rest.length > 0 && FIELDS.has(first))) return () => undefined;
  const read = compileName(first);
  return (evaluation) => {
    let value = read(evaluation);
    for (const step of rest) value = isObject(value) ? normalize(member(value, step)) : undefined;
    return value;
  };
}

/** @type {(name: string) => Reader} */
function compileName(name) {
  return FIELDS.get(name) ?? ((evaluation) => evaluation.attribute(name));
}

/** @param {string} step */
function unescapeStep(step) {
  return step.replaceAll("~1", "/").replaceAll("~0", "~");
}

module.exports = { FIELDS, compileReference };
