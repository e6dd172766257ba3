"use strict";

const { existsSync, readFileSync } = require("../builtins").fs;
const { tls } = require("../builtins");

/** The certificate authorities that a client trusts. */
class Authorities {
  #settings;
  /** @type {{ text: string, context: object } | undefined} Parsing the default roots blocks for many milliseconds. */
  #parsed;

  /** @param {import("../settings").ClusterSettings} settings */
  constructor(settings) {
    this.#settings = settings;
  }

  /** Returns a TLS context with the current content of the CA file, or none without a file. */
  context() {
    const { caFile, trustsDefaultRoots } = this.#settings;
    if (caFile === undefined) return undefined;
    const text = readFileSync(caFile, "utf8");
    if (text !== this.#parsed?.text) {
      const ca = trustsDefaultRoots ? [...defaultRoots(), text] : [text];
      this.#parsed = { text, context: tls.createSecureContext({ ca }) };
    }
    return this.#parsed.context;
  }
}

function defaultRoots() {
  // Node.js has this function from version 22.15.
  if (tls.getCACertificates) return tls.getCACertificates();
  const extra = process.env.NODE_EXTRA_CA_CERTS;
  return extra && existsSync(extra) ? [...tls.rootCertificates, readFileSync(extra, "utf8")] : tls.rootCertificates;
}

module.exports = { Authorities };
