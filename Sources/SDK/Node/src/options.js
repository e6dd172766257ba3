"use strict";

// The options of all clients, and their variables.

const { parseToken } = require("./connection/token");
const { NODES_MAX, parseNodeURL } = require("./connection/urls");
const { BanderaError, messageOf } = require("./errors");
const { isObject } = require("./evaluation/values");
const { truncate } = require("./utf8");

/** @typedef {import("../types").Options} Options */

const NAME_BYTES_MAX = 128;
const ENVIRONMENT = /^[\w-][\w.-]*\/[\w-][\w.-]*$/;

/** @type {Partial<Record<keyof Options, string>>} */
const VARIABLES = {
  urls: "BANDERA_WEB",
  environment: "BANDERA_ENVIRONMENT",
  token: "BANDERA_SDK_TOKEN",
  tokenFile: "BANDERA_SDK_TOKEN_FILE",
  region: "BANDERA_REGION",
  extraCaFile: "BANDERA_CA",
  cacheFile: "BANDERA_CACHE_FILE",
  flagFile: "BANDERA_FLAG_FILE",
  proxy: "HTTPS_PROXY",
  noProxy: "NO_PROXY",
};

/** @typedef {[description: string, check: (value: any) => boolean]} Type */
/** @type {Type} */
const STRING = ["a string", (value) => typeof value === "string"];
/** @type {Type} */
const BOOLEAN = ["true or false", (value) => typeof value === "boolean"];
/** @type {Type} */
const FUNCTION = ["a function", (value) => typeof value === "function"];
/** @type {Type} */
const DURATION = ["a number of milliseconds", (value) => typeof value === "number" && value >= 0];

/** @type {Record<keyof Options, Type>} */
const TYPES = {
  urls: ["a string or a list of strings", (value) => [value].flat().every((url) => typeof url === "string")],
  environment: ["like acme/production", (value) => typeof value === "string" && ENVIRONMENT.test(value)],
  token: ["a string or a function", (value) => typeof value === "string" || typeof value === "function"],
  tokenFile: STRING,
  application: STRING,
  region: STRING,
  discover: BOOLEAN,
  caFile: STRING,
  extraCaFile: STRING,
  proxy: STRING,
  noProxy: STRING,
  cacheFile: STRING,
  flagFile: STRING,
  defaultContext: ["an object", isObject],
  usage: BOOLEAN,
  staleAfter: DURATION,
  homeStableFor: DURATION,
  logger: ["an object with the method warn", (value) => typeof value?.warn === "function"],
};

/** @type {Record<keyof import("../types").MiddlewareOptions<unknown>, Type>} */
const MIDDLEWARE_TYPES = {
  timeout: ["a positive number of milliseconds", (value) => typeof value === "number" && value > 0],
  isError: FUNCTION,
};

/**
 * Completes options with environment variables. A token file has priority over a token, which `.bandera/env` sets.
 *
 * @param {Options} options
 * @param {Record<string, string | undefined>} variables
 * @returns {Options}
 */
function withVariables(options, variables) {
  /** @type {Record<string, unknown>} */
  const merged = { application: applicationIn(variables) };
  for (const [name, variable] of Object.entries(VARIABLES)) {
    const alternative = variable.endsWith("_PROXY") ? variables[variable.toLowerCase()] : undefined;
    merged[name] = variables[variable]?.trim() || alternative?.trim() || undefined;
  }
  // A BANDERA_WEB outside the list is a relay or another cluster, whose token must not go to these nodes.
  const nodes = variables.BANDERA_NODE_URLS?.split(",").map((url) => url.trim());
  if (nodes?.some((url) => url === merged.urls)) merged.urls = [...new Set([merged.urls, ...nodes])];
  if (options.token !== undefined) delete merged.tokenFile;
  if (options.tokenFile !== undefined || merged.tokenFile) delete merged.token;
  return { ...merged, ...Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) };
}

/**
 * Throws for an unknown option, and for one of the wrong type.
 *
 * @param {object} options @param {Record<string, Type>} types
 */
function checkOptions(options, types = TYPES) {
  if (!isObject(options)) throw new BanderaError("invalidConfiguration", "the options must be an object");
  for (const [key, value] of Object.entries(options)) {
    const name = /** @type {keyof Options} */ (key);
    if (!Object.hasOwn(types, name)) throw invalid(name, `is not one of the options: ${Object.keys(types).join(", ")}`);
    const [description, check] = types[name];
    if (value !== undefined && !check(value)) throw invalid(name, `must be ${description}`);
  }
}

/** @param {unknown} contextOf @param {object} options */
function checkMiddleware(contextOf, options) {
  if (typeof contextOf !== "function") {
    throw new BanderaError("invalidConfiguration", "the middleware needs a function from a request to its context");
  }
  checkOptions(options, MIDDLEWARE_TYPES);
}

/**
 * Returns the settings that every client of a cluster needs.
 *
 * @param {Options} options
 */
function commonSettings(options) {
  const { environment, token, tokenFile } = options;
  const texts = [options.urls ?? []].flat().flatMap((text) => text.split(",")).filter((text) => text.trim() !== "");
  if (texts.length === 0) throw invalid("urls", "is missing: name a node, such as http://127.0.0.1:7201");
  if (texts.length > NODES_MAX) throw invalid("urls", `has more than ${NODES_MAX} addresses`);
  const urls = texts.map((text) => checked("urls", () => parseNodeURL(text)));
  if (environment === undefined) throw invalid("environment", "is missing: name one, such as acme/production");

  if (token === undefined && tokenFile === undefined) throw invalid("token", "is missing: create one for server_sdk");
  if (token !== undefined && tokenFile !== undefined) throw invalid("token", "and tokenFile exclude each other");
  if (typeof token === "string") checked("token", () => parseToken(token));
  const application = truncate(options.application ?? "", NAME_BYTES_MAX) || undefined;
  return { urls, environment, token, application, staleAfter: options.staleAfter ?? 15_000 };
}

/** @param {Record<string, string | undefined>} variables */
function applicationIn(variables) {
  return variables.BANDERA_APPLICATION?.trim() || variables.OTEL_SERVICE_NAME?.trim() || "";
}

/** @type {<T>(name: keyof Options, read: () => T) => T} */
function checked(name, read) {
  try {
    return read();
  } catch (error) {
    throw invalid(name, `cannot be used: ${messageOf(error)}`);
  }
}

/** @param {keyof Options} name @param {string} problem */
function invalid(name, problem) {
  const variable = Object.hasOwn(VARIABLES, name) ? ` (${VARIABLES[name]})` : "";
  return new BanderaError("invalidConfiguration", `${name}${variable} ${problem}`);
}

module.exports = {
  DURATION, FUNCTION, NAME_BYTES_MAX, TYPES, applicationIn, checkMiddleware, checkOptions, checked, commonSettings,
  invalid, withVariables,
};
