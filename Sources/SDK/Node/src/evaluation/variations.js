"use strict";

const { FAILURES, Outcome } = require("./outcome");

/** @typedef {import("../../types").JSONValue} JSONValue */

const BOOLEAN = [{ name: "on", value: true }, { name: "off", value: false }];

/** The variations of a flag, with the specification's defaults. */
class Variations {
  /** @type {Map<string | undefined, JSONValue>} */
  #values = new Map();

  /** @param {import("../../types").FlagDefinition} definition */
  constructor(definition) {
    this.list = definition.variations?.length ? definition.variations : BOOLEAN;
    for (const { name, value } of this.list) this.#values.set(name, deepFreeze(value ?? null));
    this.on = definition.on_variation ?? this.list[0].name;
    this.off = definition.off_variation ?? this.list[this.list.length - 1].name;
  }

  /** Whether the on and the off variation exist. */
  get isComplete() {
    return this.#values.has(this.on) && this.#values.has(this.off);
  }

  /**
   * @param {string | undefined} variant
   * @param {import("../../types").Reason} reason
   */
  outcome(variant, reason) {
    const value = this.#values.get(variant);
    return value === undefined ? FAILURES.missingVariation : new Outcome(reason, { variant, value });
  }
}

/**
 * All callers share a flag's values, so none of them may change one.
 *
 * @param {JSONValue} value
 */
function deepFreeze(value) {
  if (typeof value === "object" && value !== null) Object.values(Object.freeze(value)).forEach(deepFreeze);
  return value;
}

module.exports = { Variations };
