"use strict";

const { BanderaError } = require("../errors");
const { UsageCounts, isReportable } = require("./counts");
const { BUILT_IN_EVENTS, toThousandths } = require("./events");
const { Failures } = require("./failures");
const { Observations } = require("./observations");
const { RawEvents } = require("./raw-events");

/** @typedef {import("../evaluation/evaluation").Evaluation} Evaluation */
/** @typedef {import("../evaluation/outcome").Outcome} Outcome */
/** @typedef {import("../evaluation/phase").Phase} Phase */
/** @typedef {import("../flags").TrackedEvent} TrackedEvent */
/**
 * @typedef {object} Batch
 * @property {number} [start]
 * @property {number} dropped
 * @property {UsageCounts} usage
 * @property {Observations} observations
 * @property {Failures} failures
 */

/** An error of a user who takes part in the phase. */
const ELIGIBLE_ERROR = "$eligible_error";

/** Turns evaluations and events into the batch of the next report. Performs no I/O. */
class UsageRecorder {
  /** The number of events that were dropped since the start. */
  dropped = 0;
  batch = newBatch();
  raw = new RawEvents();
  #notifier;
  #hasOverflowed = false;

  /** @param {import("../notifier").Notifier} notifier */
  constructor(notifier) {
    this.#notifier = notifier;
  }

  get isEmpty() {
    return this.batch.start === undefined && this.batch.dropped === 0;
  }

  /** Returns the batch, and begins a new one. */
  take() {
    const { batch } = this;
    this.batch = newBatch();
    if (!this.#hasOverflowed) this.#notifier.end("overflow");
    this.#hasOverflowed = false;
    return batch;
  }

  /** @param {string} _key @param {Evaluation} evaluation @param {Outcome} outcome */
  evaluated(_key, evaluation, outcome) {
    const { flag } = evaluation;
    if (flag === undefined) return;
    const counts = this.#countsOf(flag.key, outcome.variant, evaluation);
    if (counts !== undefined) counts.evaluations++;
    const exposure = flag.phase?.exposureOf(evaluation, outcome);
    if (flag.phase && exposure) this.#observe(flag.phase, exposure, evaluation);
    if (!this.raw.isCollecting) return;
    const phase = exposure?.arm === undefined ? undefined : flag.phase?.id;
    this.raw.add({ name: "evaluation", flag: flag.key, variant: outcome.variant, phase }, evaluation);
  }

  /** @param {string} key @param {Evaluation} evaluation @param {string} code */
  failed(key, evaluation, code) {
    this.batch.start ??= evaluation.time;
    this.batch.failures.add(key, code);
  }

  /** @param {TrackedEvent} event @param {Evaluation} evaluation */
  tracked(event, evaluation) {
    const { name, value, variant, metadata, outcome } = event;
    const builtIn = BUILT_IN_EVENTS.get(name);
    const sum = toThousandths(builtIn, value);
    if (sum === undefined || (builtIn && !outcome) || (variant !== undefined && typeof variant !== "string")) {
      this.#drop();
      const message = `dropping '${String(name)}' events whose flag is missing, or whose value or variant is invalid`;
      this.#notifier.begin("invalid event", () => new BanderaError("invalidEvent", message));
      return;
    }
    if (!builtIn || !outcome) return this.#trackedCustom(event, sum, evaluation);

    const { flag } = evaluation;
    if (flag === undefined) return;
    const counts = this.#countsOf(flag.key, variant, evaluation);
    if (counts) counts[builtIn.count] = (counts[builtIn.count] ?? 0) + 1;
    if (counts && builtIn.sum) counts[builtIn.sum] = (counts[builtIn.sum] ?? 0) + sum;
    if (this.raw.isCollecting) this.raw.add({ name, flag: flag.key, variant, sum }, evaluation, metadata);
    if (!flag.phase) return;
    this.#observeOutcome(flag.phase, name, sum, evaluation);
    if (name === "error" && flag.phase.exposureOf(evaluation, outcome)?.arm !== undefined) {
      this.#observeOutcome(flag.phase, ELIGIBLE_ERROR, 0, evaluation);
    }
  }

  /** @param {TrackedEvent} event @param {number} sum @param {Evaluation} evaluation */
  #trackedCustom({ name, flagKey, variant, metadata }, sum, evaluation) {
    // A phase lists these names too, but only the client records them.
    if (name === "evaluation" || name === ELIGIBLE_ERROR) return;
    try {
      evaluation.readFields();
    } catch {
      return this.#drop();
    }
    for (const phase of evaluation.ruleset.phases.values()) {
      if (flagKey === undefined || phase.flag === flagKey) this.#observeOutcome(phase, name, sum, evaluation);
    }
    if (typeof name !== "string" || name === "") return;
    // Even an empty report is sent, since only its response says whether the environment keeps events.
    if (!this.raw.isKept) this.batch.start ??= evaluation.time;
    if (!this.raw.isCollecting) return;
    if (typeof flagKey !== "string") return this.raw.add({ name, sum }, evaluation, metadata);
    const outcome = evaluation.run(flagKey);
    this.raw.add({ name, flag: flagKey, variant: variant ?? outcome.variant, sum }, evaluation, metadata);
  }

  /** @param {string} flag @param {string | undefined} variant @param {Evaluation} evaluation */
  #countsOf(flag, variant, evaluation) {
    const { batch } = this;
    batch.start ??= evaluation.time;
    const usage = batch.usage.of(flag, variant);
    const counts = usage && batch.usage.countsOf(usage, evaluation);
    const key = evaluation.targetingKey;
    if (!usage || !counts || (key !== undefined && !batch.usage.addUser(usage, key))) this.#overflow();
    return counts;
  }

  /** @param {Phase} phase @param {string} event @param {number} sum @param {Evaluation} evaluation */
  #observeOutcome(phase, event, sum, evaluation) {
    const unit = phase.events.has(event) ? phase.unitOf(evaluation) : undefined;
    if (unit !== undefined) this.#observe(phase, { unit, event }, evaluation, sum);
  }

  /** @param {Phase} phase @param {import("./observations").Kind} kind @param {Evaluation} evaluation */
  #observe(phase, kind, { time }, sum = 0) {
    const { batch } = this;
    batch.start ??= time;
    const isTooLong = !isReportable(kind.unit);
    // A bypass is no event: it only qualifies the exposures of its unit.
    if ((!isTooLong && batch.observations.add(phase, kind, time, sum)) || kind.bypass !== undefined) return;
    batch.observations.drop(phase);
    if (isTooLong) this.#drop();
    else this.#overflow();
  }

  #drop() {
    this.dropped++;
    this.batch.dropped++;
  }

  #overflow() {
    this.#drop();
    if (this.#hasOverflowed) return;
    this.#hasOverflowed = true;
    this.#notifier.begin("overflow", () => new BanderaError("overloaded", "the usage buffer is full: dropping events"));
  }
}

/** @returns {Batch} */
function newBatch() {
  return {
    start: undefined, dropped: 0, usage: new UsageCounts(), observations: new Observations(), failures: new Failures(),
  };
}

module.exports = { UsageRecorder };
