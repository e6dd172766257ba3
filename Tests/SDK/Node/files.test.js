"use strict";

const assert = require("node:assert/strict");
const { readFileSync, readdirSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { FakeNode, TOKEN } = require("./support/fake-node");
const { PATIENCE, flag, flagWith, inFolder } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { Client } = load("@bandera/node");
const { Ruleset } = load("./evaluation/ruleset");
const { decode, encode, findOtherOwner } = load("./files/cache-format");

function open(folder, content, environment) {
  const flagFile = join(folder, "flags.json");
  writeFileSync(flagFile, typeof content === "string" || Buffer.isBuffer(content) ? content : JSON.stringify(content));
  const client = new Client({ flagFile, environment, logger: { warn() {} } });
  client.close();
  return client;
}

test("a flag file can be UTF-8 or UTF-16, with or without a byte order mark", () => inFolder((folder) => {
  for (const mark of ["", "\ufeff"]) {
    const text = `${mark}{"values": {"__proto__": "año"}}\r\n`;
    for (const bytes of [Buffer.from(text), Buffer.from(text, "utf16le"), Buffer.from(text, "utf16le").swap16()]) {
      assert.equal(open(folder, bytes).stringValue("__proto__", ""), "año");
    }
  }
}));

test("the error of a flag file names the file and the cause", () => inFolder((folder) => {
  const causes = [
    ["", /no JSON object/],
    ["values:\n  a: true", /no JSON object/],
    ['{"values": {}} x', /JSON/],
    [Buffer.from('{"values": {"a": "año"}}', "latin1"), /UTF-8/],
    [{ theme: "dark" }, /member 'theme'/],
    [{ values: [] }, /values must be an object/],
    [{ values: { a: null } }, /flag 'a'/],
    [{ flags: [flag("a"), flag("a")] }, /'a' twice/],
    [{ flags: [flag("a", { enabled: "true" })] }, /enabled must be true or false/],
    [{ flags: [flag("a", { status: "Active" })] }, /status must be one of/],
    [{ flags: [flag("a", { end_date: "31/01/2026" })] }, /end_date must be an RFC 3339/],
    [{ flags: [flag("a", { on_variation: "yes" })] }, /lacks its on or its off variation/],
    [{ flags: [flagWith("a", { operator: "equals" })] }, /rules\[0\].clauses\[0\].operator must be one of/],
  ];
  for (const [content, cause] of causes) {
    assert.throws(() => open(folder, content), { code: "invalidConfiguration", message: /flags\.json/ });
    assert.throws(() => open(folder, content), cause);
  }
  assert.throws(() => new Client({ flagFile: folder }), /not a regular file/);
}));

test("an export has the flags of its own environment, or of the one that is named", () => inFolder((folder) => {
  const file = { environment: "acme/production", flags: [flag("a"), flag("b", { environment: "acme/staging" })] };
  const keys = (environment) => open(folder, file, environment).allValues().flags.map(({ key }) => key);
  assert.deepEqual([keys(), keys("acme/production"), keys("acme/staging")], [["a"], ["a"], ["b"]]);
  file.environments = [{ id: "acme/empty" }];
  assert.deepEqual(keys("acme/empty"), []);
  assert.throws(() => keys("acme/test"), /no flags of the environment acme\/test/);
}));

test("the error of a pattern without a program names the remedy", () => inFolder((folder) => {
  const client = open(folder, { flags: [flagWith("a", { operator: "matches", values: ["^a"] })] });
  assert.match(client.details("a", { targetingKey: "ana" }).errorMessage, /--compiled/);
}));

test("a cache file is JSON, and no cut or altered one is used", () => {
  const write = (flags) => Buffer.from([...encode(Ruleset.from({ flags }), "acme/production")].join(""));
  const many = write(Array.from({ length: 250 }, (_, number) => flag(`é${number}`)));
  assert.deepEqual([JSON.parse(many).flags.length, decode(many).ruleset.flags.size], [250, 250]);

  const bytes = write([flag("a")]);
  for (let at = 0; at < bytes.length; at++) {
    const cut = bytes.subarray(0, at);
    const altered = Buffer.from(bytes).fill(bytes[at] ^ 1, at, at + 1);
    assert.deepEqual([decode(cut), decode(altered), findOtherOwner(cut, "acme/production")], Array(3).fill(undefined));
  }
  assert.equal(findOtherOwner(Buffer.alloc(4096), "acme/production"), undefined);
  assert.match(findOtherOwner(bytes, "acme/staging"), /flags of acme\/production/);
  assert.match(findOtherOwner(Buffer.from(String(bytes).replace(":1,", ":2,")), "acme/production"), /later version/);
});

test("a token file can be UTF-16, and no error has its path", () => inFolder((folder) => FakeNode.run(async (node) => {
  const options = { token: undefined, tokenFile: join(folder, TOKEN) };
  assert.throws(() => node.client(options), ({ message }) => /no such file/.test(message) && !message.includes(TOKEN));
  writeFileSync(options.tokenFile, `\ufeff${TOKEN}\r\n`, "utf16le");
  assert.equal(await node.client(options).waitUntilReady(PATIENCE), "live");
})));

test("clients can share a cache file", () => inFolder((folder) => FakeNode.run(async (node) => {
  node.flags = Array.from({ length: 1000 }, (_, number) => flag(`flag-${number}`));
  const cacheFile = join(folder, "cache.json");
  const clients = Array.from({ length: 4 }, () => node.client({ cacheFile }));
  await Promise.all(clients.map((client) => client.waitUntilReady(PATIENCE).then(() => client.close())));
  assert.deepEqual(readdirSync(folder), ["cache.json"]);
  assert.equal(decode(readFileSync(cacheFile)).ruleset.flags.size, 1000);
  assert.equal(node.client({ cacheFile }).details("flag-7").reason, "CACHED");
})));
