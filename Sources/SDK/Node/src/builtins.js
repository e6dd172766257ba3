"use strict";

// The modules of Node.js. A bundle in the ES format cannot `require` them, so the ES entries import them first.

const imported = require("./esm/imported");

const requireAll = () => ({
  asyncHooks: require("node:async_hooks"),
  crypto: require("node:crypto"),
  fs: require("node:fs"),
  fsPromises: require("node:fs/promises"),
  http: require("node:http"),
  https: require("node:https"),
  os: require("node:os"),
  path: require("node:path"),
  stream: require("node:stream"),
  tls: require("node:tls"),
  zlib: require("node:zlib"),
});

module.exports = /** @type {ReturnType<typeof requireAll>} */ (imported.builtins ?? requireAll());
