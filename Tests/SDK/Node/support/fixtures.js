"use strict";

const { mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");

/** A test gives up after this many milliseconds. Only one that fails waits so long. */
const PATIENCE = 120_000;

/** The variables of a program whose client waits so long at its exit. */
const PATIENT = { NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, "patient.js"))}` };

/** Returns a seeded replacement for `Math.random`. */
function seeded(seed) {
  return () => (seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) / 2 ** 32;
}

/** Defines a Boolean flag that is on for everybody, unless `members` change that. */
function flag(key, members) {
  return { key, enabled: true, status: "active", rollout_percentage: 100, ...members };
}

/** Defines a flag that is on only for contexts that meet a clause. */
function flagWith(key, clause) {
  return flag(key, { rollout_percentage: 0, rules: [{ clauses: [clause], serve: { variation: "on" } }] });
}

/** Resolves with the next event of a client. */
function next(client, name) {
  return new Promise((resolve) => client.once(name, resolve));
}

/** Runs a function with a folder that is removed afterwards. */
async function inFolder(body) {
  const folder = mkdtempSync(join(tmpdir(), "bandera-"));
  try {
    await body(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

module.exports = { PATIENCE, PATIENT, flag, flagWith, inFolder, next, seeded };
