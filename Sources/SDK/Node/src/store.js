"use strict";

const { BanderaError, closed } = require("./errors");
const { lacksProgram } = require("./evaluation/clause");
const { isSupported } = require("./evaluation/compilation");
const { FAILURES } = require("./evaluation/outcome");
const { Ruleset } = require("./evaluation/ruleset");
const { within } = require("./timers");

/** @typedef {import("../types").State} State */
/** @typedef {import("./evaluation/outcome").Outcome} Outcome */
/** @typedef {Iterable<[string, { definition: Parameters<typeof lacksProgram>[0] } | undefined]>} Arrivals */
/**
 * The origin of flags that age.
 *
 * @typedef {object} Source
 * @property {() => boolean} assess Sets the state from the flags' age, and returns whether a live stream is open.
 * @property {() => void} [hurry] Connects now.
 * @property {() => void} [askForRevision] Called when `wanted` may have changed.
 */
/** @typedef {{ causes: string, rejection?: BanderaError, isHopeless?: boolean }} Trouble */

const NAMES_TOLD_MAX = 10;

/** The ruleset that evaluations read, with its state. It announces changes to listeners and to callers that wait. */
class Store {
  ruleset = new Ruleset();
  /** @type {Source | undefined} */
  source;
  /** @type {State} The state at the last assessment. */
  lastState = "not_ready";
  /** @type {Trouble} The recent failures to connect. */
  #trouble = { causes: "" };
  /** @type {Set<{ revision: number }>} */
  #wishes = new Set();
  #assessedAt = 0;
  #isClosed = false;
  /** @type {Set<() => void>} */
  #waiters = new Set();
  /** @type {Set<string>} The flags and segments of which it was told that they lack a program. */
  #uncompiled = new Set();

  /**
   * @param {import("./notifier").Notifier} notifier
   * @param {{ now(): number }} clock
   */
  constructor(notifier, clock) {
    this.notifier = notifier;
    this.clock = clock;
  }

  get hasFlags() {
    return this.lastState !== "not_ready";
  }

  /** The state now. After a freeze, the application can run before any timer. */
  get state() {
    this.source?.assess();
    return this.lastState;
  }

  /** The state in this millisecond, which costs an evaluation one clock instead of two. */
  get recentState() {
    const now = Date.now();
    if (now === this.#assessedAt) return this.lastState;
    this.#assessedAt = now;
    return this.state;
  }

  /** The lowest missing revision that a caller waits for. */
  get wanted() {
    let lowest = Infinity;
    for (const { revision } of this.#wishes) if (revision > this.ruleset.revision) lowest = Math.min(lowest, revision);
    return Number.isSafeInteger(lowest) ? lowest : undefined;
  }

  /**
   * Replaces all flags. The first ones need `setState` to be used.
   *
   * @param {Ruleset} ruleset
   */
  replace(ruleset) {
    const changed = this.hasFlags ? ruleset.differencesFrom(this.ruleset) : [];
    this.ruleset = ruleset;
    const told = this.#uncompiled;
    this.#uncompiled = new Set();
    this.#checkPrograms(told, ruleset.flags, ruleset.segments);
    this.#announce(changed, [...ruleset.flags.values(), ...ruleset.segments.values()]);
  }

  /**
   * @param {import("./evaluation/ruleset").Change[]} changes
   * @param {number} revision
   */
  apply(changes, revision) {
    const changed = this.ruleset.apply(changes);
    this.ruleset.revision = revision;
    this.#checkPrograms(
      this.#uncompiled,
      changes.flatMap((change) => (change.kind === "flag" ? [[change.key, change.flag]] : [])),
      changes.flatMap((change) => (change.kind === "segment" ? [[change.key, change.segment]] : [])),
    );
    this.#announce(changed, changes.map((change) => (change.kind === "flag" ? change.flag : change.segment)));
  }

  /** @param {State} state */
  setState(state) {
    if (state === this.lastState) return;
    this.lastState = state;
    const { revision } = this.ruleset;
    if (state === "live") this.notifier.emit("ready", { revision });
    if (state === "stale") this.notifier.emit("stale", { revision });
    this.#wake();
  }

  /** @param {Trouble} trouble */
  setTrouble(trouble) {
    this.#trouble = trouble;
    this.#wake();
  }

  /**
   * Tells once of a kind of flag that this SDK cannot evaluate.
   *
   * @param {string} key
   * @param {Outcome} outcome
   */
  complain(key, outcome) {
    if (outcome.errorCode !== "GENERAL") return;
    if (outcome === FAILURES.missingProgram) return; // That was told when the pattern arrived.
    const describe = () => new BanderaError("unsupported", `cannot evaluate '${key}': ${outcome.errorMessage}`);
    this.notifier.begin(outcome, describe);
  }

  close() {
    this.#isClosed = true;
    this.source = undefined;
    if (this.hasFlags) this.lastState = "stale";
    this.#wake();
  }

  /** @param {number} timeout */
  async waitUntilReady(timeout) {
    const isLive = () => this.source?.assess() ?? this.lastState === "live";
    const isFutile = () => (this.hasFlags
      ? this.lastState !== "live" && this.#trouble.isHopeless === true
      : this.#trouble.rejection !== undefined);
    if (isLive()) return "live";
    this.source?.hurry?.();
    try {
      await this.#waitFor("flags", timeout, () => isLive() || isFutile());
    } catch (error) {
      if (this.#isClosed || !this.hasFlags) throw error;
    }
    const { state } = this;
    if (state === "not_ready") throw this.#trouble.rejection ?? this.#timedOut("flags", timeout);
    return state;
  }

  /** @param {number} revision @param {number} timeout */
  async waitForRevision(revision, timeout) {
    const wish = { revision };
    const isDone = () => this.hasFlags && this.ruleset.revision >= revision;
    this.#wishes.add(wish);
    if (!isDone()) this.source?.hurry?.();
    this.source?.askForRevision?.();
    await this.#waitFor(`revision ${revision}`, timeout, isDone).finally(() => {
      this.#wishes.delete(wish);
      this.source?.askForRevision?.();
    });
  }

  /** @param {string} subject @param {number} timeout @param {() => boolean} isDone */
  async #waitFor(subject, timeout, isDone) {
    let check = () => {};
    /** @type {Promise<void>} */
    const done = new Promise((resolve, reject) => {
      check = () => {
        if (this.#isClosed) reject(closed());
        else if (isDone()) resolve();
      };
    });
    this.#waiters.add(check);
    check();
    await within(timeout, done, () => this.#timedOut(subject, timeout)).finally(() => this.#waiters.delete(check));
  }

  /** @param {string} subject @param {number} timeout */
  #timedOut(subject, timeout) {
    const { causes } = this.#trouble;
    return new BanderaError("timedOut", `no ${subject} within ${timeout} ms${causes && `: ${causes}`}`);
  }

  /**
   * Tells of the flags and segments that have begun to lack a program.
   *
   * @param {ReadonlySet<string>} told
   * @param {Arrivals} flags
   * @param {Arrivals} segments
   */
  #checkPrograms(told, flags, segments) {
    const names = [];
    for (const [kind, arrivals] of Object.entries({ flag: flags, segment: segments })) {
      for (const [key, arrival] of arrivals) {
        const name = `the ${kind} '${key}'`;
        if (arrival && lacksProgram(arrival.definition)) {
          if (!told.has(name)) names.push(name);
          this.#uncompiled.add(name);
        } else {
          this.#uncompiled.delete(name);
        }
      }
    }
    if (names.length === 0) return;
    const list = names.sort().slice(0, NAMES_TOLD_MAX).join(", ") + (names.length > NAMES_TOLD_MAX ? " and more" : "");
    this.notifier.fail(new BanderaError("unsupported", `in ${list}, ${FAILURES.missingProgram.errorMessage}`));
  }

  #wake() {
    for (const check of this.#waiters) check();
  }

  /**
   * @param {string[]} flags
   * @param {({ key: string, definition: { level?: number } } | undefined)[]} arrivals
   */
  #announce(flags, arrivals) {
    const unsupported = arrivals.find((arrival) => arrival && !isSupported(arrival.definition));
    if (unsupported) this.complain(unsupported.key, FAILURES.laterLevel);
    const { revision } = this.ruleset;
    if (flags.length > 0) this.notifier.emit("changed", { flags: Object.freeze(flags), revision });
    this.#wake();
  }
}

module.exports = { Store };
