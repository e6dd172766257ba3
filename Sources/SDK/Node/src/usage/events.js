"use strict";

/**
 * @typedef {object} BuiltIn
 * @property {string} count The member of a usage row that counts the events.
 * @property {string} [sum] The member that adds up their values, in thousandths.
 * @property {number} [max] The largest value.
 */

/** @type {ReadonlyMap<string, BuiltIn>} */
const BUILT_IN_EVENTS = new Map([
  ["view", { count: "views" }],
  ["click", { count: "clicks" }],
  ["error", { count: "errors" }],
  ["conversion", { count: "conversions" }],
  // A latency above a month comes from a clock that went wrong.
  ["latency", { count: "latencies", sum: "latency_microseconds", max: 30 * 86_400_000 }],
  ["feedback", { count: "feedbacks", sum: "feedback_thousandths", max: 5 }],
]);

const VALUE_MAX = 1e12;

/**
 * Returns the value of an event in thousandths, or `undefined` if it is not valid.
 *
 * @param {BuiltIn | undefined} builtIn
 * @param {unknown} value
 */
function toThousandths(builtIn, value) {
  if (builtIn && builtIn.max === undefined) return 0;
  const number = builtIn ? value : value ?? 0;
  const [min, max] = builtIn?.max === undefined ? [-VALUE_MAX, VALUE_MAX] : [0, builtIn.max];
  if (typeof number !== "number" || !(number >= min && number <= max)) return undefined;
  return Math.sign(number) * Math.round(Math.abs(number) * 1000);
}

module.exports = { BUILT_IN_EVENTS, toThousandths };
