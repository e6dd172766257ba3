"use strict";

const { readFileSync } = require("./builtins").fs;
const { parseToken } = require("./connection/token");
const { parseProxyURL } = require("./connection/urls");
const { messageOf } = require("./errors");
const { readText } = require("./files/read");
const { applicationIn, checked, commonSettings, invalid } = require("./options");

/** @typedef {import("../types").Options} Options */
/** @typedef {ReturnType<typeof clusterSettings>} ClusterSettings */

/**
 * Returns the settings of a client that connects to a cluster.
 *
 * @param {Options} options
 */
function clusterSettings(options) {
  const { tokenFile, proxy, application = applicationIn(process.env) } = options;
  const common = commonSettings({ ...options, application });
  if (tokenFile !== undefined) checked("tokenFile", () => parseToken(readTokenFile(tokenFile)));

  const usesTLS = common.urls.some((url) => url.startsWith("https:"));
  const caOption = options.caFile ? "caFile" : "extraCaFile";
  const caFile = options[caOption] || undefined;
  const authorities = usesTLS && caFile ? checked(caOption, () => readFileSync(caFile, "utf8")) : undefined;
  if (authorities?.includes("CERTIFICATE") === false) throw invalid(caOption, "has no certificate in PEM form");
  return {
    ...common,
    token: tokenFile === undefined ? common.token : () => readTokenFile(tokenFile),
    caFile,
    trustsDefaultRoots: !options.caFile,
    proxy: usesTLS && proxy ? checked("proxy", () => parseProxyURL(proxy)) : undefined,
    noProxy: options.noProxy ?? "",
    region: options.region ?? "",
    discover: options.discover ?? true,
    homeStableFor: options.homeStableFor ?? 5000,
  };
}

/** @param {string} path No error has it, because it can be a token in the wrong variable. */
function readTokenFile(path) {
  try {
    return readText(path);
  } catch (error) {
    throw new Error(messageOf(error).replace(/, \w+ '.*/s, ""));
  }
}

module.exports = { clusterSettings };
