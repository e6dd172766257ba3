"use strict";

// The last-known-good file of the SDK specification. Its first line says whose it is, and its last has a checksum.

const { createHash } = require("../builtins").crypto;
const { Ruleset } = require("../evaluation/ruleset");

/** @typedef {{ urls: string[], nodes: string[] }} Addresses Those that were configured, and those discovered. */

const FORMAT = 1;
const SIGNATURE = '{"bandera_last_known_good":';
const FIRST_LINE = /^[^:]*:(\d+),(?:"environment":"([^"]*)")?/;
/** The first line is shorter than this. */
const HEAD_BYTES = 1024;
const DEFINITIONS_PER_PART = 100;

/**
 * Returns the parts of a file. They are small, so that the event loop can run between them.
 *
 * @param {Ruleset} ruleset It may change after the first part.
 * @param {string} environment
 * @param {Addresses} addresses
 */
function* encode(ruleset, environment, addresses = { urls: [], nodes: [] }) {
  const hash = createHash("sha256");
  for (const part of encodeContent(ruleset, environment, addresses)) {
    hash.update(part);
    yield part;
  }
  yield lastLine(hash.digest("hex"));
}

/** @param {Ruleset} ruleset @param {string} environment @param {Addresses} addresses */
function* encodeContent({ revision, eventId, flags, segments }, environment, { urls, nodes }) {
  const lists = { flags: [...flags.values()], segments: [...segments.values()] };
  yield `${SIGNATURE}${FORMAT},"environment":${JSON.stringify(environment)},\n`;
  yield `"urls":${JSON.stringify(urls)},"nodes":${JSON.stringify(nodes)},\n`;
  yield `"revision":${revision},"event_id":${JSON.stringify(eventId ?? null)},\n`;
  for (const [name, list] of Object.entries(lists)) {
    yield `"${name}":[`;
    for (let start = 0; start < list.length; start += DEFINITIONS_PER_PART) {
      const lines = list.slice(start, start + DEFINITIONS_PER_PART).map(({ definition }) => JSON.stringify(definition));
      yield `${start > 0 ? "," : ""}\n${lines.join(",\n")}`;
    }
    yield "],\n";
  }
}

/** @param {string} checksum */
function lastLine(checksum) {
  return `"sha256":"${checksum}"}\n`;
}

/**
 * Says why a client must leave a file alone, if it must. An empty file, or one that a crash has zeroed, is nobody's.
 *
 * @param {Buffer} bytes The file, or its first `HEAD_BYTES`.
 * @param {string} environment
 */
function findOtherOwner(bytes, environment) {
  const head = bytes.toString("utf8", 0, HEAD_BYTES).replace(/\0+$/, "");
  if (!SIGNATURE.startsWith(head.slice(0, SIGNATURE.length))) return "another program wrote it";
  const [, format = FORMAT, owner = environment] = FIRST_LINE.exec(head) ?? [];
  if (Number(format) > FORMAT) return "a later version of this SDK wrote it";
  return owner === environment ? undefined : `it has the flags of ${owner}`;
}

/**
 * Returns the content of a file, or `undefined` if the file is damaged.
 *
 * @param {Buffer} bytes
 */
function decode(bytes) {
  const end = Math.max(bytes.length - lastLine("").length - 64, 0);
  const checksum = createHash("sha256").update(bytes.subarray(0, end)).digest("hex");
  if (bytes.toString("utf8", end) !== lastLine(checksum)) return undefined;
  const file = JSON.parse(bytes.toString("utf8"));
  const ruleset = Ruleset.from(file);
  ruleset.revision = file.revision;
  ruleset.eventId = file.event_id || undefined;
  return { ruleset, urls: file.urls ?? [], nodes: file.nodes ?? [] };
}

module.exports = { HEAD_BYTES, decode, encode, findOtherOwner };
