"use strict";

const { createRequire } = require("node:module");
const { join } = require("node:path");

const PACKAGE = join(__dirname, "../../../../Sources/SDK/Node");

/** Loads an entry of the package, such as `@bandera/node`, or an inner module, such as `./evaluation/flag`. */
const load = createRequire(join(PACKAGE, "src/index.js"));

module.exports = { PACKAGE, load };
