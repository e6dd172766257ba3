"use strict";

const { compileClause } = require("./clause");
const { FAILURES } = require("./outcome");
const { compileReference } = require("./reference");
const { compileRollout, compileServe } = require("./rollout");
const { toTime } = require("./time");
const { containsUnit } = require("./values");
const { Variations } = require("./variations");
const { HOLDS } = require("./verdict");

/** @typedef {import("../../types").FlagDefinition} FlagDefinition */
/** @typedef {import("./evaluation").Evaluation} Evaluation */
/** @typedef {import("./outcome").Outcome} Outcome */
/** @typedef {(evaluation: Evaluation, depth: number) => Outcome} Decide `depth` counts prerequisites. */
/** @typedef {(evaluation: Evaluation, depth: number) => Outcome | undefined} Step Gives nothing to pass on. */
/** @typedef {(flag: FlagDefinition, variations: Variations) => Step[]} StepCompiler */

const PREREQUISITE_DEPTH_MAX = 16;
const UNMET_REASONS = new Set(["DISABLED", "PREREQUISITE_FAILED", "ERROR"]);
/** @type {[level: string, field?: string][]} */
const OVERRIDE_LEVELS = [
  ["platform"], ["organization"], ["plan", "plan"], ["company", "company"], ["user", "targetingKey"],
];

/**
 * Compiles a flag to the steps of the specification. A flag pays only for the steps that it uses.
 *
 * @param {FlagDefinition} flag
 * @returns {Decide}
 */
function compileFlag(flag) {
  const variations = new Variations(flag);
  if (!variations.isComplete) return () => FAILURES.notFound;
  const compilers = [activity, prerequisites, overrides, targets, audience, rules];
  const steps = compilers.flatMap((compile) => compile(flag, variations));
  const rollout = compileRollout(flag, variations);
  return (evaluation, depth) => {
    for (const step of steps) {
      const outcome = step(evaluation, depth);
      if (outcome !== undefined) return outcome;
    }
    evaluation.reachedRollout = depth === 0;
    return rollout(evaluation);
  };
}

/** @type {StepCompiler} */
function activity(flag, variations) {
  const disabled = variations.outcome(variations.off, "DISABLED");
  if (flag.enabled !== true || flag.status !== "active") return [() => disabled];
  const start = toDate(flag.start_date) ?? -Infinity;
  const end = toDate(flag.end_date) ?? Infinity;
  if (start === -Infinity && end === Infinity) return [];
  return [({ time }) => (start <= time && time < end ? undefined : disabled)];
}

/** @param {unknown} date */
function toDate(date) {
  if (date === undefined || date === null) return undefined;
  const time = toTime(date);
  if (time === undefined) throw new RangeError("a date is invalid");
  return time;
}

/** @type {StepCompiler} */
function prerequisites(flag, variations) {
  const failed = variations.outcome(variations.off, "PREREQUISITE_FAILED");
  return (flag.prerequisites ?? []).map((prerequisite) => {
    /** @type {Set<string | undefined>} */
    const required = new Set(prerequisite.variations);
    return (evaluation, depth) => {
      if (depth >= PREREQUISITE_DEPTH_MAX || !evaluation.pay(1)) return failed;
      const outcome = evaluation.ruleset.flags.get(prerequisite.flag)?.decide(evaluation, depth + 1);
      return outcome && !UNMET_REASONS.has(outcome.reason) && required.has(outcome.variant) ? undefined : failed;
    };
  });
}

/** @type {StepCompiler} */
function overrides(flag, variations) {
  const levels = OVERRIDE_LEVELS.flatMap(([level, field]) => {
    /** @type {Map<unknown, { locked?: boolean, outcome: Outcome }>} */
    const subjects = new Map();
    for (const override of flag.overrides ?? []) {
      const subject = field && (override.subject ?? "");
      if (override.level !== level || subjects.get(subject)?.locked) continue;
      const outcome = variations.outcome(override.variation, "TARGETING_MATCH");
      subjects.set(subject, { locked: override.locked, outcome });
    }
    return subjects.size === 0 ? [] : [{ read: field === undefined ? undefined : compileReference(field), subjects }];
  });
  if (levels.length === 0) return [];
  return [(evaluation) => {
    let winner;
    for (const { read, subjects } of levels) {
      winner = subjects.get(read?.(evaluation)) ?? winner;
      if (winner?.locked) break;
    }
    return winner?.outcome;
  }];
}

/** @type {StepCompiler} */
function targets(flag, variations) {
  return (flag.targets ?? []).map((target) => {
    const read = compileReference(target.attribute);
    const units = new Set(target.values);
    const outcome = variations.outcome(target.variation, "TARGETING_MATCH");
    return (evaluation) => (containsUnit(units, read(evaluation)) ? outcome : undefined);
  });
}

/** @type {StepCompiler} */
function audience(flag, variations) {
  const outside = variations.outcome(variations.off, "DEFAULT");
  const lists = {
    plan: flag.target_plans,
    role: flag.target_roles,
    company: flag.target_companies,
    region: flag.target_regions,
  };
  return Object.entries(lists).filter(([, list]) => list?.length).map(([field, list]) => {
    const read = compileReference(field);
    /** @type {Set<unknown>} */
    const members = new Set(list);
    return (evaluation) => (members.has(read(evaluation)) ? undefined : outside);
  });
}

/** @type {StepCompiler} */
function rules(flag, variations) {
  return (flag.rules ?? []).map((rule) => {
    const clauses = (rule.clauses ?? []).map(compileClause);
    const serve = compileServe(flag, variations, rule.serve ?? {});
    return (evaluation) => {
      for (const clause of clauses) if (clause(evaluation, 0) !== HOLDS) return undefined;
      return serve(evaluation);
    };
  });
}

module.exports = { compileFlag };
