"use strict";

const { messageOf } = require("./errors");

/** @typedef {import("../types").Events} Events */

/** Tells listeners and the log. They run after the current task, so they cannot disturb an evaluation or an update. */
class Notifier {
  /** @type {Map<string, Map<Function, { once: boolean }>>} */
  #listeners = new Map(["ready", "changed", "stale", "error"].map((name) => [name, new Map()]));
  /** @type {Set<unknown>} */
  #problems = new Set();
  #logger;

  /** @param {{ warn(message: string): void }} logger */
  constructor(logger) {
    this.#logger = logger;
  }

  /** @param {string} name @param {Function} listener @param {{ once: boolean }} options */
  add(name, listener, options) {
    const listeners = this.#listeners.get(name);
    if (!listeners) throw new TypeError(`there is no event '${name}': use ${[...this.#listeners.keys()].join(", ")}`);
    if (typeof listener !== "function") throw new TypeError("the listener must be a function");
    listeners.set(listener, options);
  }

  /** @param {string} name @param {Function} listener */
  remove(name, listener) {
    this.#listeners.get(name)?.delete(listener);
  }

  /**
   * @template {keyof Events} Name
   * @param {Name} name
   * @param {Events[Name]} event
   */
  emit(name, event) {
    queueMicrotask(() => {
      for (const [listener, { once }] of [...(this.#listeners.get(name) ?? [])]) {
        if (once) this.remove(name, listener);
        attempt(() => listener(event)).catch((error) => this.warn(`a '${name}' listener threw: ${messageOf(error)}`));
      }
    });
  }

  /** @param {string} message */
  warn(message) {
    // A logger that fails has nowhere to be reported.
    queueMicrotask(() => attempt(() => this.#logger.warn(`Bandera: ${message}`)).catch(() => {}));
  }

  /** @param {Events["error"]} error */
  fail(error) {
    this.warn(error.message);
    this.emit("error", error);
  }

  /**
   * Tells of a problem, unless it was told and has not ended.
   *
   * @param {unknown} problem Its identity.
   * @param {() => Events["error"]} makeError
   */
  begin(problem, makeError) {
    if (this.#problems.has(problem)) return;
    this.#problems.add(problem);
    this.fail(makeError());
  }

  /** @param {unknown} problem */
  end(problem) {
    this.#problems.delete(problem);
  }
}

/** @param {() => unknown} callback */
async function attempt(callback) {
  await callback();
}

module.exports = { Notifier };
