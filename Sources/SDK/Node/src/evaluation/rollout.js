"use strict";

const { BUCKETS, compileHashing, toBuckets } = require("./hashing");
const { FAILURES } = require("./outcome");
const { compileReference } = require("./reference");
const { toUnit } = require("./values");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {import("../../types").Hashing} Hashing */
/** @typedef {import("../../types").Weight} Weight */
/** @typedef {import("./evaluation").Evaluation} Evaluation */
/** @typedef {import("./variations").Variations} Variations */
/** @typedef {(evaluation: Evaluation) => number | undefined} Bucketing Gives nothing without a unit. */
/** @typedef {(evaluation: Evaluation) => import("./outcome").Outcome} Serve */

/**
 * Compiles a hashing of a flag, which by default hashes the salt, a separator and the unit.
 *
 * @param {FlagDefinition} flag
 * @param {Hashing | undefined} hashing
 */
function compileSalted(flag, hashing, separator = ".") {
  return compileHashing(hashing ?? { algorithm: "murmur3", prefix: (flag.salt ?? flag.key) + separator });
}

/**
 * @param {FlagDefinition} flag
 * @param {{ bucket_by?: string, hashing?: Hashing }} options
 * @param {string} [separator]
 * @returns {Bucketing}
 */
function compileBucketing(flag, options, separator) {
  const read = compileReference(options.bucket_by ?? flag.bucket_by);
  const hash = compileSalted(flag, options.hashing, separator);
  return (evaluation) => {
    const unit = toUnit(read(evaluation));
    return unit === undefined ? undefined : hash?.(unit);
  };
}

/**
 * Compiles the variation or the split of a rule.
 *
 * @param {FlagDefinition} flag
 * @param {Variations} variations
 * @param {import("../../types").Rule["serve"]} serve
 * @returns {Serve}
 */
function compileServe(flag, variations, serve) {
  const weights = positive(serve.weights);
  if (weights.length > 1) return compileSplit(variations, weights, compileBucketing(flag, serve));
  const variant = (weights[0] ?? serve.weights?.at(-1) ?? serve).variation;
  return always(variations.outcome(variant, "TARGETING_MATCH"));
}

/**
 * Compiles the steps of an evaluation that follow the rules.
 *
 * @param {FlagDefinition} flag
 * @param {Variations} variations
 * @returns {Serve}
 */
function compileRollout(flag, variations) {
  const rollout = toBuckets(flag.rollout_percentage ?? 0);
  const weights = positive(flag.weights);
  const on = weights[0]?.variation ?? variations.on;
  if (rollout === 0 || (weights.length <= 1 && on === variations.off)) {
    return always(variations.outcome(variations.off, "STATIC"));
  }
  const inside = weights.length > 1
    ? compileSplit(variations, weights, compileBucketing(flag, { hashing: flag.weights_hashing }, ".weights."))
    : always(variations.outcome(on, rollout >= BUCKETS ? "STATIC" : "SPLIT"));
  if (rollout >= BUCKETS) return inside;

  const outside = variations.outcome(variations.off, "SPLIT");
  const bucketOf = compileBucketing(flag, flag);
  return (evaluation) => {
    const bucket = bucketOf(evaluation);
    if (bucket === undefined) return FAILURES.missingUnit;
    return bucket < rollout ? inside(evaluation) : outside;
  };
}

/** @type {(variations: Variations, weights: Weight[], bucketOf: Bucketing) => Serve} */
function compileSplit(variations, weights, bucketOf) {
  let sum = 0;
  const ends = weights.map(({ weight }) => (sum += toBuckets(weight)));
  const outcomes = weights.map(({ variation }) => variations.outcome(variation, "SPLIT"));
  return (evaluation) => {
    const bucket = bucketOf(evaluation);
    if (bucket === undefined) return FAILURES.missingUnit;
    let index = 0;
    while (index < ends.length - 1 && bucket >= ends[index]) index++;
    return outcomes[index];
  };
}

/** @param {Weight[] | undefined} weights */
function positive(weights) {
  return (weights ?? []).filter(({ weight }) => toBuckets(weight) > 0);
}

/** @type {(outcome: import("./outcome").Outcome) => Serve} */
function always(outcome) {
  return () => outcome;
}

module.exports = { compileRollout, compileSalted, compileServe };
