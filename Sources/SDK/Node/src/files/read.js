"use strict";

const { readFileSync, statSync } = require("../builtins").fs;

const MEBIBYTES_MAX = 256;

/**
 * Reads a file. Refuses devices and pipes, which might never end.
 *
 * @param {string} path
 */
function readBounded(path) {
  const status = statSync(path);
  if (!status.isFile()) throw new Error("it is not a regular file");
  if (status.size > MEBIBYTES_MAX * 2 ** 20) throw new Error(`it is larger than ${MEBIBYTES_MAX} MiB`);
  return readFileSync(path);
}

/**
 * Reads UTF-8, or the UTF-16 that PowerShell writes. The first character must be ASCII.
 *
 * @param {string} path
 */
function readText(path) {
  const bytes = readBounded(path);
  let encoding = "utf-8";
  if (bytes[0] === 0xff || bytes[1] === 0) encoding = "utf-16le";
  if (bytes[0] === 0xfe || bytes[0] === 0) encoding = "utf-16be";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error("it is not a text in UTF-8 or UTF-16");
  }
}

module.exports = { readBounded, readText };
