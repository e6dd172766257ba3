"use strict";

const { BanderaError } = require("./errors");
const { lacksProgram } = require("./evaluation/clause");
const { isSupported } = require("./evaluation/compilation");
const { FAILURES } = require("./evaluation/outcome");
const { Ruleset } = require("./evaluation/ruleset");
const { within } = require("./timers");

/** @typedef {import("../types").State} State */
/** @typedef {import("./evaluation/outcome").Outcome} Outcome */
/** @typedef {Iterable<[string, { definition: Parameters<typeof lacksProgram>[0] } | undefined]>} Arrivals */

const NAMES_TOLD_MAX = 10;

/** The ruleset that evaluations read, with its state. It announces changes to listeners and to callers that wait. */
class Store {
  ruleset = new Ruleset();
  /** @type {State} */
  state = "not_ready";
  /** The recent failures to connect, for the message of a timeout. */
  causes = "";
  /** @type {BanderaError | undefined} */
  #rejection;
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
    return this.state !== "not_ready";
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
    if (state === this.state) return;
    this.state = state;
    const { revision } = this.ruleset;
    if (state === "live") this.notifier.emit("ready", { revision });
    if (state === "stale") this.notifier.emit("stale", { revision });
    this.#wake();
  }

  /** @param {{ causes: string, rejection?: BanderaError }} trouble With a `rejection`, waiting cannot help. */
  setTrouble({ causes, rejection }) {
    this.causes = causes;
    this.#rejection = rejection;
    this.#wake();
  }

  /**
   * Tells once of a kind of error that only the program's owner can mend.
   *
   * @param {string} key
   * @param {Outcome} outcome
   */
  complain(key, outcome) {
    if (outcome.errorCode !== "GENERAL" && outcome.errorCode !== "INVALID_CONTEXT") return;
    if (outcome === FAILURES.missingProgram) return; // That was told when the pattern arrived.
    const code = outcome.errorCode === "GENERAL" ? "unsupported" : "invalidContext";
    this.notifier.begin(outcome, () => new BanderaError(code, `cannot evaluate '${key}': ${outcome.errorMessage}`));
  }

  close() {
    this.#isClosed = true;
    if (this.hasFlags) this.state = "stale";
    this.#wake();
  }

  /** @param {number} timeout */
  async waitUntilReady(timeout) {
    try {
      await this.#waitFor("flags", timeout, () => this.state === "live" || this.#rejection !== undefined);
    } catch (error) {
      if (this.#isClosed || !this.hasFlags) throw error;
    }
    if (this.state === "not_ready") throw this.#rejection ?? this.#timedOut("flags", timeout);
    return this.state;
  }

  /** @param {number} revision @param {number} timeout */
  waitForRevision(revision, timeout) {
    return this.#waitFor(`revision ${revision}`, timeout, () => this.hasFlags && this.ruleset.revision >= revision);
  }

  /** @param {string} subject @param {number} timeout @param {() => boolean} isDone */
  async #waitFor(subject, timeout, isDone) {
    let check = () => {};
    /** @type {Promise<void>} */
    const done = new Promise((resolve, reject) => {
      check = () => {
        if (this.#isClosed) reject(new BanderaError("shutDown", "the client is closed"));
        else if (isDone()) resolve();
      };
    });
    this.#waiters.add(check);
    check();
    await within(timeout, done, () => this.#timedOut(subject, timeout)).finally(() => this.#waiters.delete(check));
  }

  /** @param {string} subject @param {number} timeout */
  #timedOut(subject, timeout) {
    return new BanderaError("timedOut", `no ${subject} within ${timeout} ms${this.causes && `: ${this.causes}`}`);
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
