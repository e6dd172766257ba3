"use strict";

const RFC_3339 = /^(\d{4})-(\d\d)-(\d\d)(?:[Tt ](\d\d):(\d\d):(\d\d)(?:\.(\d+))?(?:[Zz]|([+-])(\d\d):(\d\d)))?$/;
const EARLIEST = Date.parse("0000-01-01T00:00:00Z");
const LATEST = Date.parse("9999-12-31T23:59:59.999Z");

/**
 * Returns the milliseconds since 1970 of a number or of an RFC 3339 string.
 *
 * @param {unknown} value
 */
function toTime(value) {
  const time = typeof value === "string" ? parse(value) : typeof value === "number" ? Math.floor(value) : NaN;
  return time >= EARLIEST && time <= LATEST ? time : undefined;
}

/**
 * Unlike `Date.parse`, accepts no other forms, and no day that its month lacks.
 *
 * @param {string} text
 */
function parse(text) {
  const match = RFC_3339.exec(text);
  if (!match) return NaN;
  const numbers = match.map((part) => Number(part ?? 0));
  const [, year, month, day, hour, minute, second, , , offsetHour, offsetMinute] = numbers;
  if (hour > 23 || minute > 59 || second > 60 || offsetHour > 23 || offsetMinute > 59) return NaN;
  const date = new Date(0);
  date.setUTCFullYear(year, month - 1, day);
  if (date.getUTCMonth() !== month - 1) return NaN;
  const milliseconds = Number((match[7] ?? "").slice(0, 3).padEnd(3, "0"));
  const offset = (match[8] === "-" ? -1 : 1) * (offsetHour * 60 + offsetMinute);
  return date.setUTCHours(hour, minute - offset, second, milliseconds);
}

module.exports = { toTime };
