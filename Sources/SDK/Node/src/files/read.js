"use strict";

const { readFileSync, statSync } = require("node:fs");

const MEBIBYTES_MAX = 256;

/**
 * Reads a file of flags. Refuses devices and pipes, which might never end.
 *
 * @param {string} path
 */
function readBounded(path) {
  const status = statSync(path);
  if (!status.isFile()) throw new Error("it is not a regular file");
  if (status.size > MEBIBYTES_MAX * 2 ** 20) throw new Error(`it is larger than ${MEBIBYTES_MAX} MiB`);
  return readFileSync(path);
}

module.exports = { readBounded };
