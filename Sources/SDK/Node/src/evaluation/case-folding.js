"use strict";

const { CASE_FOLDING } = require("./case-folding-table");

const NOT_ASCII = /[^\0-\x7f]/;

/** @type {Map<string, string>} */
const FOLDED = new Map();
for (const [first, last, step, delta] of CASE_FOLDING) {
  for (let code = first; code <= last; code += step) {
    FOLDED.set(String.fromCodePoint(code), String.fromCodePoint(code + delta));
  }
}

/**
 * Folds each code point by the specification's table, which does not depend on the runtime's Unicode version.
 *
 * @param {string} text
 */
function foldCase(text) {
  if (!NOT_ASCII.test(text)) return text.toLowerCase();
  let folded = "";
  for (const character of text) folded += FOLDED.get(character) ?? character;
  return folded;
}

module.exports = { foldCase };
