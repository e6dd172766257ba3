"use strict";

const assert = require("node:assert/strict");
const { createHash } = require("node:crypto");
const { readFileSync, readdirSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { evaluateCase, parseExactly } = require("./support/cases");
const { load } = require("./support/sdk");

const { Ruleset } = load("./evaluation/ruleset");
const { sha1Prefix } = load("./evaluation/sha1");

const FOLDER = join(__dirname, "../Conformance/evaluation");

for (const name of readdirSync(FOLDER)) {
  test(`the evaluator agrees with ${name}`, () => {
    const text = readFileSync(join(FOLDER, name), "utf8");
    const file = JSON.parse(text);
    const ruleset = Ruleset.from(file);
    for (const [index, input] of parseExactly(text).cases.entries()) {
      const { value, variant, reason, error, exposure } = file.cases[index];
      const expected = { input, value, variant, reason, error, exposure };
      assert.deepEqual({ input, ...evaluateCase(ruleset, input) }, expected);
    }
  });
}

test("SHA-1 agrees with that of Node.js at every length of padding", () => {
  for (let text = ""; text.length < 200; text += text.length === 150 ? "😀" : text.length % 10) {
    assert.equal(sha1Prefix(text), createHash("sha1").update(text).digest().readBigUInt64BE() >> 4n);
  }
});
