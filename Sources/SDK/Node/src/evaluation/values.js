"use strict";

const { byteLength } = require("../utf8");
const { FAILURES } = require("./outcome");

const LONG = 2 ** 53;
const LONG_NUMBER = /^-?[1-9][0-9]{15,308}$/;
const DECIMAL = /^-?[0-9]+(\.[0-9]+)?(e[+-]?[0-9]+)?$/i;
const BOXES = new Set(["String", "Number", "Boolean", "BigInt"]);
const HALF_SURROGATE = /\p{Surrogate}/u;

/** @type {(text: string) => boolean} Node.js 18 lacks the method, which is much faster. */
const isWellFormed = "isWellFormed" in String.prototype
  ? (text) => /** @type {any} */ (text).isWellFormed()
  : (text) => !HALF_SURROGATE.test(text);

/**
 * Converts a value of a context to its meaning in JSON, or to `undefined` if it is missing.
 *
 * @param {unknown} value
 * @returns {unknown}
 * @throws The outcome `INVALID_CONTEXT` for half a surrogate pair.
 */
function normalize(value) {
  if (typeof value === "string") {
    if (!isWellFormed(value)) throw FAILURES.invalidUnicode;
    return value;
  }
  if (typeof value === "number" || typeof value === "boolean" || Array.isArray(value)) return value;
  if (typeof value === "bigint") return value > -LONG && value < LONG ? Number(value) : String(value);
  if (typeof value !== "object" || value === null) return undefined;
  return normalizeObject(value);
}

/** @type {(object: any) => unknown} As in `JSON.stringify`, the result of `toJSON` is not asked again. */
function normalizeObject(object) {
  const value = typeof object.toJSON === "function" ? object.toJSON() : object;
  if (!isObject(value)) return normalize(value);
  if (value.constructor === Object) return value;
  const kind = kindOf(value);
  if (kind === "Set" || ArrayBuffer.isView(value)) return Array.from(/** @type {any} */ (value));
  return BOXES.has(kind) ? normalize(value.valueOf()) : value;
}

/** @type {(value: unknown) => string} Names a built-in class, such as `Map`, also of another realm. */
function kindOf(value) {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

/** @param {unknown} value @returns {value is Map<unknown, unknown>} */
function isMap(value) {
  return kindOf(value) === "Map";
}

/** @type {(value: any) => unknown} For operators that read a number. The JSON form of a decimal type is a string. */
function normalizeNumber(value) {
  const normal = normalize(value);
  return typeof normal === "string" && value.toJSON && DECIMAL.test(normal) ? Number(normal) : normal;
}

/** @type {(value: unknown) => unknown} For operators that read a time. It saves writing and parsing that of a date. */
function normalizeTime(value) {
  return value instanceof Date ? value.getTime() : normalize(value);
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, any>}
 */
function isObject(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * Reads an own property, or a getter of a class. Names such as `constructor` are ordinary text.
 *
 * @param {Record<string, unknown>} object
 * @param {string} name
 */
function member(object, name) {
  const value = object[name];
  return value !== undefined && isMember(object, name, value) ? value : undefined;
}

/** @type {(object: object, name: string, value: unknown) => boolean} Whether a property is data of its object. */
function isMember(object, name, value) {
  return Object.hasOwn(object, name)
    || (object.constructor !== Object && typeof value !== "function" && !(name in Object.prototype));
}

/** @type {(value: unknown, name: string) => unknown} Takes one step of a path, from a normalized value. */
function child(value, name) {
  if (!isObject(value)) return undefined;
  return value.constructor !== Object && isMap(value) ? value.get(name) : member(value, name);
}

/**
 * Returns the text of a string, a Boolean or a finite number.
 *
 * @param {unknown} value
 */
function toText(value) {
  if (typeof value === "string") return value;
  if (typeof value === "boolean" || Number.isSafeInteger(value)) return String(value);
  if (typeof value !== "number" || !Number.isFinite(value)) return undefined;
  const magnitude = Math.abs(value);
  if (magnitude === LONG) return value.toFixed(1);
  if (magnitude >= 0.0001 && magnitude < LONG) return String(value);
  return value.toExponential().replace(/(?<=e[+-])(?=[0-9]$)/, "0");
}

/**
 * Returns the text that a percentage is computed from.
 *
 * @param {unknown} value
 */
function toUnit(value) {
  if (typeof value === "string") return value === "" ? undefined : value;
  return typeof value === "number" && Number.isInteger(value) && Math.abs(value) <= LONG ? String(value) : undefined;
}

/**
 * Returns the number of a finite number or of a long number, which is a string.
 *
 * @param {unknown} value
 */
function toNumber(value) {
  if (typeof value === "number") return Number.isFinite(value) ? value : undefined;
  if (typeof value !== "string" || !LONG_NUMBER.test(value)) return undefined;
  const number = Number(value);
  return Number.isFinite(number) && Math.abs(number) >= LONG ? number : undefined;
}

/**
 * Whether a list of units contains a value, or an element of it.
 *
 * @param {ReadonlySet<string>} units
 * @param {unknown} value
 */
function containsUnit(units, value) {
  if (Array.isArray(value)) return value.some((element) => containsScalar(units, normalize(element)));
  return containsScalar(units, value);
}

/** @type {(units: ReadonlySet<string>, value: unknown) => boolean} */
function containsScalar(units, value) {
  if (typeof value === "string") return units.has(value);
  if (typeof value !== "number" || !Number.isInteger(value)) return false;
  return value >= -(2 ** 63) && value < 2 ** 63 && units.has(String(BigInt(value)));
}

/**
 * Whether a string has more than `bytes` in UTF-8.
 *
 * @param {string} text
 * @param {number} bytes
 */
function exceeds(text, bytes) {
  return text.length > bytes || (text.length * 3 > bytes && byteLength(text) > bytes);
}

module.exports = {
  child, containsUnit, exceeds, isMap, isMember, isObject, isWellFormed, kindOf, member, normalize, normalizeNumber,
  normalizeTime, toNumber, toText, toUnit,
};
