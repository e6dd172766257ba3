"use strict";

/** @type {{ builtins?: object }} Carries the modules of Node.js from `builtins.mjs` to the CommonJS code. */
const imported = {};

module.exports = imported;
