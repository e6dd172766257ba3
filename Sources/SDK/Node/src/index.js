"use strict";

const { Client } = require("./client");
const { BanderaError } = require("./errors");

// The package is CommonJS, so that `import` and `require` share one copy in every version of Node.js.
module.exports = { BanderaError, Client };
