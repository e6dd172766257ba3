"use strict";

const { child, normalize } = require("./values");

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
 * @param {(value: unknown) => unknown} convert Normalizes the attribute.
 * @returns {Reader}
 */
function compileReference(reference, convert = normalize) {
  if (!reference?.startsWith("/")) return compileName(reference || "targetingKey", convert);
  const [first, ...rest] = reference.slice(1).split("/").map(unescapeStep);
  if (first === "" || /~(?![01])/.test(reference) || (rest.length > 0 && FIELDS.has(first))) return () => undefined;
  if (rest.length === 0) return compileName(first, convert);
  return (evaluation) => {
    let value = evaluation.attribute(first);
    for (const step of rest) {
      if (value instanceof Promise) evaluation.unusable = reference;
      value = child(normalize(value), step);
    }
    return convert(value);
  };
}

/** @type {(name: string, convert: (value: unknown) => unknown) => Reader} */
function compileName(name, convert) {
  return FIELDS.get(name) ?? ((evaluation) => convert(evaluation.attribute(name)));
}

/** @param {string} step */
function unescapeStep(step) {
  return step.replaceAll("~1", "/").replaceAll("~0", "~");
}

module.exports = { FIELDS, compileReference };
