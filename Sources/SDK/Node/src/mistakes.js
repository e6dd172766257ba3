"use strict";

const { FAILURES } = require("./evaluation/outcome");
const { nameOf } = require("./usage/failures");

/** @typedef {import("./evaluation/outcome").Outcome} Outcome */

const FLAGS_MAX = 200;
const CURES = new Map([
  [FAILURES.notFound, "check its key, and the client's environment"],
  [FAILURES.typeMismatch, "use the getter and a default value of the flag's type"],
  [FAILURES.missingUnit, "pass a targetingKey, or the attribute in the flag's bucket_by"],
  [FAILURES.unreadableContext, "pass an object, as in isEnabled(key, { targetingKey })"],
  [FAILURES.promisedContext, "await it first"],
  [FAILURES.swappedContext, "pass the key, the default value, and then the context"],
  [FAILURES.invalidUnicode, "do not cut a string inside a surrogate pair"],
]);

/** Logs the wrong calls of an application with their cure, once for each flag and cause. */
class Mistakes {
  /** @type {Map<string, Set<unknown>>} The causes that were logged, by flag. */
  #logged = new Map();
  #notifier;

  /** @param {import("./notifier").Notifier} notifier */
  constructor(notifier) {
    this.#notifier = notifier;
  }

  /** @param {unknown} key @param {Outcome} failure */
  failed(key, failure) {
    const cure = CURES.get(failure);
    if (cure && this.#isNew(key, failure)) this.#log(key, `${failure.errorMessage} (${failure.errorCode}): ${cure}`);
  }

  /** @param {unknown} key @param {string} attribute */
  ignored(key, attribute) {
    if (!this.#isNew(key, "ignored")) return;
    this.#log(key, `cannot compare '${attribute}' of the context: pass a string, a number or a Boolean, `
      + "and await a promise first");
  }

  /** @param {unknown} key @param {unknown} cause */
  #isNew(key, cause) {
    const name = nameOf(key);
    const causes = this.#logged.get(name);
    if (causes) return causes.size < causes.add(cause).size;
    if (this.#logged.size === FLAGS_MAX) return false;
    this.#logged.set(name, new Set([cause]));
    if (this.#logged.size === FLAGS_MAX) this.#notifier.warn("wrong calls of further flags are not logged");
    return true;
  }

  /** @param {unknown} key @param {string} problem */
  #log(key, problem) {
    // A key can come from a request, and must not break the line.
    this.#notifier.warn(`flag ${JSON.stringify(nameOf(key))}: ${problem}`);
  }
}

module.exports = { Mistakes };
