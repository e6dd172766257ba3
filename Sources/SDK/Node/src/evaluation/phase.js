"use strict";

const { BUCKETS, toBuckets } = require("./hashing");
const { compileReference } = require("./reference");
const { compileSalted } = require("./rollout");
const { toUnit } = require("./values");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {import("./evaluation").Evaluation} Evaluation */
/** @typedef {import("./outcome").Outcome} Outcome */
/** @typedef {{ variant?: string, company?: string, plan?: string, region?: string }} Labels The slices of a unit. */
/** @typedef {Labels & { unit: string, arm?: number, bypass?: string }} Exposure Has `arm` and labels, or `bypass`. */

/** The experiment or the step of a guarded release that measures a flag. */
class Phase {
  #definition;
  #isRelease;
  #rollout;
  #hash;
  #readUnit;
  /** @type {(string | undefined)[]} */
  #arms;

  /**
   * @param {FlagDefinition} flag
   * @param {NonNullable<FlagDefinition["phase"]>} phase
   */
  constructor(flag, phase) {
    this.flag = flag.key;
    this.id = phase.id ?? 0;
    this.events = new Set(phase.events);
    /** The events whose distribution matters, and not only their sum. */
    this.percentileEvents = new Set(phase.percentile_events);
    /** Whether outcomes count only for some time after the exposure. */
    this.hasWindow = (phase.window_seconds ?? 0) > 0;
    this.#definition = flag;
    this.#isRelease = flag.release === (phase.experiment ?? 0);
    this.#rollout = toBuckets(flag.rollout_percentage ?? 0);
    this.#hash = compileSalted(flag, flag.hashing);
    this.#readUnit = compileReference(flag.bucket_by);
    this.#arms = (flag.weights ?? []).map(({ variation }) => variation);
  }

  /**
   * Returns the unit of a context, if the phase measures it. Never throws.
   *
   * @param {Evaluation} evaluation
   */
  unitOf(evaluation) {
    try {
      const unit = toUnit(this.#readUnit(evaluation));
      return unit !== undefined && (this.#isRelease || this.#isInside(unit)) ? unit : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Returns the exposure or the bypass that an evaluation of the flag is, if any.
   *
   * @param {Evaluation} evaluation
   * @param {Outcome} outcome
   * @returns {Exposure | undefined}
   */
  exposureOf(evaluation, { variant, reason }) {
    const unit = variant === undefined ? undefined : this.unitOf(evaluation);
    if (unit === undefined) return undefined;
    const { reachedRollout, company, plan, region } = evaluation;
    const arm = !reachedRollout ? -1 : this.#isRelease ? Number(this.#isInside(unit)) : this.#arms.indexOf(variant);
    if (arm >= 0) return { unit, arm, variant, company, plan, region };
    const isBypass = !this.#isRelease && this.hasWindow && this.#isBypass(evaluation, reason);
    return isBypass ? { unit, bypass: variant } : undefined;
  }

  /** @param {string} unit */
  #isInside(unit) {
    return this.#rollout >= BUCKETS || (this.#hash?.(unit) ?? BUCKETS) < this.#rollout;
  }

  /** @param {Evaluation} evaluation @param {Outcome["reason"]} reason */
  #isBypass({ ruleset }, reason) {
    const isNewer = (/** @type {FlagDefinition | undefined} */ flag) => (flag?.revision ?? 0) > this.id;
    if (isNewer(this.#definition) || reason === "TARGETING_MATCH" || reason === "DISABLED") return true;
    return reason === "PREREQUISITE_FAILED"
      && (this.#definition.prerequisites ?? []).some(({ flag }) => isNewer(ruleset.flags.get(flag)?.definition));
  }
}

module.exports = { Phase };
