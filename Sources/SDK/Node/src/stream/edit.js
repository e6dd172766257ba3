"use strict";

const { keyOf } = require("../evaluation/ruleset");
const { isObject } = require("../evaluation/values");

/** @typedef {import("../../types").SegmentDefinition} SegmentDefinition */

/**
 * Returns the whole segment after a `segment_edit`, or `undefined` if the edit is a repeat.
 *
 * @param {Record<string, any>} data
 * @param {ReadonlyMap<string, import("../evaluation/segment").Segment>} segments The segments before the edit.
 * @returns {SegmentDefinition | undefined}
 * @throws {Error} If the edit is malformed, or its base is missing.
 */
function applyEdit(data, segments) {
  const key = keyOf(data.segment);
  /** @type {Record<string, any> | undefined} */
  const base = segments.get(key)?.definition;
  if (![data.revision, data.base].every(Number.isSafeInteger)) throw new Error("its revision or its base is invalid");
  if (base && base.revision >= data.revision) return undefined;
  if (!base || base.revision !== data.base) throw new Error(`revision ${data.base} of the segment '${key}' is missing`);
  const whole = { ...data.segment };
  for (const name of ["included", "excluded"]) {
    const edit = data[name] ?? {};
    if (!isObject(edit)) throw new Error(`'${name}' is not an object`);
    const removed = new Set(entriesOf(edit, "removed"));
    whole[name] = entriesOf(base, name).filter((entry) => !removed.has(entry)).concat(entriesOf(edit, "added"));
    if (whole[name].length === 0) delete whole[name];
  }
  // Nodes sort members and omit empty lists. In another form, the next snapshot would count as a change.
  return /** @type {SegmentDefinition} */ (Object.fromEntries(Object.keys(whole).sort().map((n) => [n, whole[n]])));
}

/** @type {(object: Record<string, unknown>, name: string) => string[]} */
function entriesOf(object, name) {
  const entries = object[name] ?? [];
  if (Array.isArray(entries) && entries.every((entry) => typeof entry === "string")) return entries;
  throw new Error(`'${name}' is not a list of strings`);
}

module.exports = { applyEdit };
