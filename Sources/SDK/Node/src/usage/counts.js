"use strict";

const { exceeds, isWellFormed } = require("../evaluation/values");

/** @typedef {Record<"company" | "plan" | "role" | "region", string | undefined>} Dimensions */
/** @typedef {Record<string, number>} Counts */
/** @typedef {Dimensions & { flag: string, variant: string | undefined, counts: Counts }} UsageRow */
/** @typedef {Map<string | undefined, any>} Index A level of maps for each dimension, and then the row. */

const STRING_BYTES_MAX = 1024;
const OTHERS = "(others)";
const LIMITS = { namedRows: 20_000, rows: 40_000, keys: 200_000 };

/** The usage of one variation of a flag. */
class VariantUsage {
  /** @type {Index} */
  index = new Map();
  /** @type {Set<string>} */
  keys = new Set();

  /** @param {string} flag @param {string | undefined} variant */
  constructor(flag, variant) {
    this.flag = flag;
    this.variant = variant;
  }
}

/** Counts by flag, variant and the fields of contexts. Nested maps find a row without building a key for it. */
class UsageCounts {
  /** @type {UsageRow[]} */
  rows = [];
  /** @type {VariantUsage[]} */
  variants = [];
  /** @type {Map<string, Map<string | undefined, VariantUsage>>} */
  #flags = new Map();
  #keyCount = 0;
  #limits;

  constructor(limits = LIMITS) {
    this.#limits = limits;
  }

  get isHalfFull() {
    return this.rows.length * 2 > this.#limits.namedRows || this.#keyCount * 2 > this.#limits.keys;
  }

  /**
   * Returns the usage of a variation, or `undefined` if there is no room for it.
   *
   * @param {string} flag @param {string | undefined} variant
   */
  of(flag, variant) {
    const known = this.#flags.get(flag)?.get(variant);
    if (known !== undefined || this.rows.length >= this.#limits.rows) return known;
    const usage = new VariantUsage(flag, shorten(variant));
    child(this.#flags, flag).set(variant, usage);
    this.variants.push(usage);
    return usage;
  }

  /**
   * Returns the counts of a context, or `undefined` if there is no room for them.
   *
   * When room gets short, further companies, plans, roles and regions share the name `(others)`.
   *
   * @param {VariantUsage} usage @param {Dimensions} fields
   */
  countsOf(usage, fields) {
    const known = find(usage.index, fields);
    if (known !== undefined) return known.counts;
    const rename = this.rows.length < this.#limits.namedRows ? shorten : anonymize;
    const [company, plan, role, region] = [fields.company, fields.plan, fields.role, fields.region].map(rename);
    const row = { flag: usage.flag, variant: usage.variant, company, plan, role, region, counts: { evaluations: 0 } };
    return (find(usage.index, row) ?? this.#insert(usage.index, row))?.counts;
  }

  /**
   * Notes a user. Returns `false` if there is no room for a new one.
   *
   * @param {VariantUsage} usage @param {string} key
   */
  addUser({ keys }, key) {
    if (keys.has(key)) return true;
    if (!isReportable(key)) return true;
    if (this.#keyCount >= this.#limits.keys) return false;
    keys.add(key);
    this.#keyCount++;
    return true;
  }

  /** @param {Index} index @param {UsageRow} row */
  #insert(index, row) {
    if (this.rows.length >= this.#limits.rows) return undefined;
    [row.plan, row.role, row.region].reduce(child, index).set(row.company, row);
    this.rows.push(row);
    return row;
  }
}

/** @type {(index: Index, fields: Dimensions) => UsageRow | undefined} */
function find(index, { company, plan, role, region }) {
  return index.get(plan)?.get(role)?.get(region)?.get(company);
}

/** @type {(index: Index, key: string | undefined) => Index} */
function child(index, key) {
  if (!index.has(key)) index.set(key, new Map());
  return index.get(key);
}

/** @param {string} text */
function isReportable(text) {
  return !exceeds(text, STRING_BYTES_MAX) && isWellFormed(text);
}

/** @param {string | undefined} text */
function shorten(text) {
  return text === undefined || isReportable(text) ? text : OTHERS;
}

/** @param {string | undefined} text */
function anonymize(text) {
  return text && OTHERS;
}

module.exports = { OTHERS, UsageCounts, isReportable, shorten };
