"use strict";

const { Client } = require("./client");
const { BanderaError } = require("./errors");
const { ContextSigner } = require("./signer");

// The code is CommonJS, so that `import` and `require` share one copy in every version of Node.js.
module.exports = { BanderaError, Client, ContextSigner };
