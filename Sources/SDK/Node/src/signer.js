"use strict";

const { createPrivateKey, sign } = require("./builtins").crypto;
const { BanderaError, messageOf } = require("./errors");
const { readContext, toJSON } = require("./evaluation/context");
const { toField } = require("./evaluation/evaluation");
const { FIELDS } = require("./evaluation/reference");
const { isObject, member, normalize } = require("./evaluation/values");
const { checkOptions } = require("./options");

const LEVELS_MAX = 32;
/** @type {Record<string, import("./options").Type>} */
const TYPES = {
  unsignedAttributes: ["a list of names", (list) => Array.isArray(list) && list.every((n) => typeof n === "string")],
};

/** `types/index.d.ts` documents this class. */
class ContextSigner {
  #key;

  /** @param {string | Uint8Array} key */
  constructor(key) {
    try {
      this.#key = createPrivateKey(key);
      if (this.#key.asymmetricKeyType !== "ed25519") throw new Error("it is not an Ed25519 key");
    } catch (cause) {
      const message = "cannot sign contexts: pass the content of the file of 'bandera token create --context-key'";
      throw new BanderaError("invalidConfiguration", message, { cause });
    }
  }

  /** @type {import("../types").ContextSigner["sign"]} */
  sign(context, environment, options = {}) {
    checkOptions({ environment: environment ?? "" });
    checkOptions(options, TYPES);
    try {
      const attributes = readContext(context);
      const fields = [...FIELDS.keys()].map((name) => toField(normalize(member(attributes, name))) ?? "");
      if (fields.some((field) => field.includes("\n"))) throw new Error("a built-in field has a line break");
      const covered = options.unsignedAttributes ? [encodeAttributes(context, options.unsignedAttributes)] : [];
      const text = [environment, ...fields, ...covered].join("\n");
      return [...covered, sign(null, Buffer.from(text), this.#key).toString("hex")].join(".");
    } catch (error) {
      throw new BanderaError("invalidContext", `cannot sign the context: ${messageOf(error)}`);
    }
  }
}

/** @param {object} context @param {readonly string[]} unsigned */
function encodeAttributes(context, unsigned) {
  const signed = Object.entries(/** @type {object} */ (toJSON(context, LEVELS_MAX)))
    .filter(([name, value]) => value !== null && !FIELDS.has(name) && !unsigned.includes(name));
  const json = JSON.stringify({ attributes: Object.fromEntries(signed), unsigned }, sortMembers);
  return Buffer.from(json).toString("base64url");
}

/** @type {(name: string, value: unknown) => unknown} Equal contexts get equal signatures. */
function sortMembers(_name, value) {
  return isObject(value) ? Object.fromEntries(Object.keys(value).sort().map((name) => [name, value[name]])) : value;
}

module.exports = { ContextSigner };
