"use strict";

// The results of a comparison. They are ordered so that "any of" several is their maximum.
const UNDECIDED = 0;
const FAILS = 1;
const UNKNOWN = 2;
const HOLDS = 3;

/**
 * Combines the verdicts of several items, and stops at the first that holds. Fails without items.
 *
 * @template T
 * @param {readonly T[]} items
 * @param {(item: T) => number} compare
 */
function anyOf(items, compare) {
  let verdict = items.length === 0 ? FAILS : UNDECIDED;
  for (let index = 0; index < items.length && verdict !== HOLDS; index++) {
    verdict = Math.max(verdict, compare(items[index]));
  }
  return verdict;
}

module.exports = { FAILS, HOLDS, UNDECIDED, UNKNOWN, anyOf };
