"use strict";

const { isPlain, layered, readContext } = require("./evaluation/context");

/** @typedef {import("../types").Context} Context */
/** @typedef {import("./evaluation/evaluation").Evaluation} Evaluation */
/** @typedef {import("./evaluation/outcome").Outcome} Outcome */
/** @typedef {{ key: string, evaluation: Evaluation, outcome: Outcome, unit: string | undefined }} Read */

/** Further reads count as evaluations outside a request. */
const READS_MAX = 1000;

/** The context of one request, and the flags that it has read. */
class RequestScope {
  /** @type {Read[]} */
  #reads = [];
  /** @type {Read[]} */
  #failures = [];
  #isReported = false;
  #hasEnded = false;
  #context;
  #recorder;

  /** @param {Context | undefined} context @param {import("./flags").Recorder | undefined} recorder */
  constructor(context, recorder) {
    this.#context = context;
    this.#recorder = recorder;
  }

  /**
   * Returns the context of a call. One with a targeting key is another user's, and takes nothing from the request.
   *
   * @param {Context | undefined} context
   */
  complete(context) {
    if (context === undefined || context === null) return this.#context;
    let suspect = context;
    try {
      const own = readContext(context);
      if ((own.targetingKey ?? "") !== "") return context;
      const base = readContext((suspect = this.#context ?? {}));
      const user = /** @type {Context} */ ({ targetingKey: base.targetingKey });
      suspect = context;
      return isPlain(own) && isPlain(base) ? { ...base, ...own, ...user } : layered(user, own, base);
    } catch {
      // The evaluation reports the context that cannot be read.
      return suspect;
    }
  }

  /**
   * Notes an evaluation. Returns `false` if it repeats one, and so must not be counted.
   *
   * @param {string} key @param {Evaluation} evaluation @param {Outcome} outcome
   */
  note(key, evaluation, outcome) {
    return this.#addTo(this.#reads, key, evaluation, outcome);
  }

  /**
   * Like `note`, for a failure. An earlier read of the same value can have had the right type.
   *
   * @param {string} key @param {Evaluation} evaluation @param {Outcome} outcome
   */
  noteFailure(key, evaluation, outcome) {
    return this.#addTo(this.#failures, key, evaluation, outcome);
  }

  /** @param {Read[]} reads @param {string} key @param {Evaluation} evaluation @param {Outcome} outcome */
  #addTo(reads, key, evaluation, outcome) {
    if (this.#hasEnded || evaluation.flag === undefined) return true;
    const unit = evaluation.flag.phase?.unitOf(evaluation);
    // A phase can begin or end during the request, so only two units can differ.
    const repeats = (/** @type {Read} */ read) => isOf(read, key, evaluation)
      && read.outcome.variant === outcome.variant
      && (read.unit === unit || read.unit === undefined || unit === undefined);
    if (reads.some(repeats)) return false;
    if (reads.length < READS_MAX) {
      evaluation.detach();
      reads.push({ key, evaluation, outcome, unit });
    }
    return true;
  }

  /**
   * Returns the variant that the request has last read for a user, if any.
   *
   * @param {string} key @param {Evaluation} evaluation
   */
  variantOf(key, evaluation) {
    return this.#reads.filter((read) => isOf(read, key, evaluation)).at(-1)?.outcome.variant;
  }

  /**
   * Reports the request for each read, as the flag was at that time. Only the first call counts.
   *
   * @param {number} latency @param {boolean} hasFailed
   */
  report(latency, hasFailed) {
    if (this.#isReported) return;
    this.#isReported = true;
    for (const { key, evaluation, outcome } of this.#reads) {
      const event = { flagKey: key, variant: outcome.variant, outcome };
      evaluation.resetTime();
      this.#recorder?.tracked({ ...event, name: "latency", value: latency }, evaluation);
      if (hasFailed) this.#recorder?.tracked({ ...event, name: "error" }, evaluation);
    }
  }

  /** Work that outlives the request keeps its context, and each of its evaluations counts. */
  end() {
    this.#hasEnded = true;
    this.#reads = [];
    this.#failures = [];
  }
}

/** @param {Read} read @param {string} key @param {Evaluation} user */
function isOf({ key: readKey, evaluation: reader }, key, user) {
  return readKey === key && reader.targetingKey === user.targetingKey && reader.company === user.company
    && reader.plan === user.plan && reader.role === user.role && reader.region === user.region;
}

module.exports = { RequestScope };
