"use strict";

// The objects that applications pass as contexts.

const { FAILURES } = require("./outcome");
const { isMap, isObject, kindOf, member, normalize } = require("./values");

/** @typedef {Record<string, unknown>} Attributes An object that `member` can read. */

const DICTIONARIES = new Set(["Map", "URLSearchParams", "Headers"]);

/**
 * Returns the fields and attributes of a context. A model has its properties and getters, and those of its JSON form.
 *
 * @param {any} context
 * @returns {Attributes}
 * @throws An outcome, or the error of the application's `toJSON`.
 */
function readContext(context) {
  if (isPlain(context)) return context;
  if (!isObject(context)) throw FAILURES.unreadableContext;
  if (typeof context.then === "function") throw FAILURES.promisedContext;
  if (DICTIONARIES.has(kindOf(context))) return Object.fromEntries(context.entries());
  const form = normalize(context);
  if (isObject(form) && form !== context) return layered(context, form);
  // Such as an ObjectId in place of its user.
  if (!isObject(form) && context.targetingKey === undefined) throw FAILURES.unreadableContext;
  return context;
}

/** @type {(context: any) => boolean} Whether a copy of the own properties has everything. */
function isPlain(context) {
  return context.constructor === Object && context.toJSON === undefined;
}

/**
 * Joins attributes without calling their getters, which can be slow or throw. The first layer with a value wins.
 *
 * @param {Attributes[]} layers
 * @returns {Attributes}
 */
function layered(...layers) {
  const get = (/** @type {unknown} */ _, /** @type {string} */ name) =>
    layers.reduce((/** @type {unknown} */ found, layer) => found ?? member(layer, name), undefined);
  return /** @type {Attributes} */ (new Proxy({}, { get }));
}

/**
 * Copies a value with only the types of JSON.
 *
 * @param {unknown} native @param {number} levels
 * @returns {unknown}
 * @throws If it has more levels, or invalid Unicode.
 */
function toJSON(native, levels) {
  const value = native === null ? null : normalize(native);
  if (typeof value !== "object" || value === null) return value;
  if (levels === 0) throw new RangeError("it is nested too deeply");
  if (Array.isArray(value)) return value.map((element) => toJSON(element, levels - 1));
  const members = isMap(value) ? [...value] : Object.entries(value);
  return Object.fromEntries(members.map(([name, inner]) => [normalize(String(name)), toJSON(inner, levels - 1)]));
}

module.exports = { isPlain, layered, readContext, toJSON };
