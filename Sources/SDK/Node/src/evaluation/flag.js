"use strict";

const { segmentsOfRules } = require("./clause");
const { compileOrFail, isSupported } = require("./compilation");
const { Phase } = require("./phase");
const { compileFlag } = require("./steps");

/** @typedef {import("../../types").FlagMetadata} FlagMetadata */

/** A flag of a ruleset. It is compiled at its first evaluation, since a program uses few of its environment's flags. */
class Flag {
  /** @type {FlagMetadata | undefined} */
  #metadata;

  /** @param {import("../../types").FlagDefinition} definition */
  constructor(definition) {
    const isReadable = isSupported(definition);
    this.key = definition.key;
    this.definition = definition;
    /** The keys of the segments that the rules name. */
    this.segments = isReadable ? segmentsOfRules(definition.rules) : [];
    /** The keys of the flags that this one requires. */
    this.prerequisites = isReadable ? (definition.prerequisites ?? []).map(({ flag }) => flag) : [];
    this.phase = isReadable && definition.phase ? new Phase(definition, definition.phase) : undefined;
    /** @type {import("./steps").Decide} */
    this.decide = (evaluation, depth) => {
      this.decide = compileOrFail(definition, compileFlag);
      return this.decide(evaluation, depth);
    };
  }

  /** Whether web pages and apps may see the flag. */
  get isClientSide() {
    return this.definition.client_side !== false && (this.definition.status ?? "draft") !== "draft";
  }

  get metadata() {
    if (this.#metadata === undefined) {
      const { name, owner, tags, temporary_until, revision } = this.definition;
      const entries = { name, owner, tags: Array.isArray(tags) && tags.join(","), temporary_until, revision };
      this.#metadata = Object.freeze(Object.fromEntries(Object.entries(entries).filter(([, value]) => value)));
    }
    return this.#metadata;
  }
}

module.exports = { Flag };
