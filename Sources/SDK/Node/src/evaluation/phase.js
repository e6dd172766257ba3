"use strict";

const { BUCKETS, toBuckets } = require("./hashing");
const { compileReference } = require("./reference");
const { compileSalted } = require("./rollout");
const { toUnit } = require("./values");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {import("./evaluation").Evaluation} Evaluation */
/** @typedef {import("./outcome").Outcome} Outcome */
/** @typedef {{ unit: string, arm?: number, bypass?: string }} Exposure Has either `arm` or `bypass`. */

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
    if (this.#isRelease) {
      return evaluation.reachedRollout ? { unit, arm: this.#isInside(unit) ? 1 : 0 } : undefined;
    }
    const arm = evaluation.reachedRollout ? this.#arms.indexOf(variant) : -1;
    if (arm >= 0) return { unit, arm };
    return this.hasWindow && this.#isBypass(evaluation, reason) ? { unit, bypass: variant } : undefined;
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
