"use strict";

const { statSync } = require("../builtins").fs;
const { BanderaError, messageOf } = require("../errors");
const { Ruleset } = require("../evaluation/ruleset");
const { isObject } = require("../evaluation/values");
const { checkFlag, checkSegment, constantFlag } = require("./definitions");
const { readText } = require("./read");

const INTERVAL = 1000;
const MEMBERS = [
  "values", "flags", "segments", "exported", "organization", "environment", "organizations", "environments", "plans",
  "companies", "ignore", "$schema",
];

/**
 * Publishes the flags of a file, now and whenever it changes. Returns a function that ends this.
 *
 * It polls, because notifications miss files that are replaced through a link, or that are on a mounted volume.
 *
 * @param {string} path
 * @param {string | undefined} environment
 * @param {import("../store").Store} store
 * @throws If the file is invalid now.
 */
function watchFlagFile(path, environment, store) {
  const publish = () => {
    const ruleset = readFlagFile(path, environment);
    ruleset.revision = store.ruleset.revision + 1;
    store.replace(ruleset);
    store.setState("live");
  };
  let version = versionOf(path);
  publish();
  const timer = setInterval(() => {
    const previous = version;
    version = versionOf(path);
    if (version === previous) return;
    try {
      publish();
      store.notifier.end("flag file");
    } catch (error) {
      const message = `keeping the last flags, because of ${messageOf(error)}`;
      store.notifier.begin("flag file", () => new BanderaError("badFile", message));
    }
  }, INTERVAL).unref();
  return () => clearInterval(timer);
}

/** @param {string} path */
function versionOf(path) {
  try {
    const { ino, size, ctimeMs, mtimeMs } = statSync(path);
    return [ino, size, ctimeMs, mtimeMs].join();
  } catch {
    return "missing";
  }
}

/**
 * @param {string} path
 * @param {string | undefined} environment The one to take from an export that has several.
 */
function readFlagFile(path, environment) {
  try {
    return parse(readText(path), environment);
  } catch (error) {
    throw new Error(`${path}: ${messageOf(error)}`);
  }
}

/** @param {string} text @param {string | undefined} wanted */
function parse(text, wanted) {
  if (!text.trimStart().startsWith("{")) {
    throw new Error("it is no JSON object: use 'bandera export -o json --compiled'");
  }
  const file = JSON.parse(text);
  const unknown = Object.keys(file).find((name) => !MEMBERS.includes(name));
  if (unknown !== undefined) throw new Error(`it has the member '${unknown}': put the values of flags into "values"`);
  if (!isObject(file.values ?? {})) throw new Error("values must be an object");
  const environment = wanted ?? file.environment;

  /** @param {"flags" | "segments"} name */
  const select = (name) => {
    const list = file[name] ?? [];
    if (!Array.isArray(list)) throw new Error(`${name} must be a list`);
    const selected = list.filter((entry) => {
      const place = entry?.environment ?? file.environment;
      return !place || place === environment;
    });
    const keys = new Set();
    const twice = selected.find((entry) => keys.size === keys.add(entry?.key).size);
    if (twice) throw new Error(`${name} has '${twice.key}' twice`);
    return selected;
  };
  const flags = select("flags");
  const isListed = [file.environments].flat().some((entry) => entry && entry.id === environment);
  if (flags.length === 0 && file.flags?.length > 0 && !isListed) {
    throw new Error(`it has no flags of the environment ${environment ?? "(not set)"}`);
  }
  const values = Object.entries(file.values ?? {}).map(([key, value]) => constantFlag(key, value));
  return Ruleset.from({
    flags: [...flags, ...values].map(checkFlag),
    segments: select("segments").map(checkSegment),
  });
}

module.exports = { readFlagFile, watchFlagFile };
