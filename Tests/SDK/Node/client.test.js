"use strict";

const assert = require("node:assert/strict");
const { execFile, execFileSync } = require("node:child_process");
const { once } = require("node:events");
const { existsSync, readFileSync, writeFileSync } = require("node:fs");
const { createServer } = require("node:http");
const { connect } = require("node:net");
const { join } = require("node:path");
const { test } = require("node:test");
const { rootCertificates } = require("node:tls");
const { inspect, promisify } = require("node:util");
const { FakeNode, TOKEN } = require("./support/fake-node");
const { PATIENCE, PATIENT, flag, inFolder, next } = require("./support/fixtures");
const { PACKAGE } = require("./support/sdk");

/** Runs a program that has a client as `flags`. Resolves with its output if it ends by itself. */
async function runProgram(options, code, variables) {
  const program = `import { Client } from "@bandera/node";
    const flags = new Client(${JSON.stringify(options)}); ${code}`;
  const settings = { cwd: PACKAGE, timeout: PATIENCE, env: { ...process.env, ...variables } };
  return (await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], settings)).stdout;
}

test("a program ends by itself, after its last report", () => inFolder((folder) => FakeNode.run(async (node) => {
  node.flags = [flag("a")];
  const cacheFile = join(folder, "cache.json");
  const code = `await flags.waitUntilReady(${PATIENCE}); flags.isEnabled("a"); await flags.flush(${PATIENCE});
    console.log(flags.isEnabled("a"));`;
  assert.equal(await runProgram({ ...node.options, cacheFile }, code, PATIENT), "true\n");
  while (node.reports.length < 2) await once(node, "reports");
  while (!node.acknowledgements.some(({ leaving }) => leaving)) await once(node, "acknowledgements");
  assert.ok(existsSync(cacheFile));
})));

test("a program ends although its node takes no reports, or sends nothing", () => FakeNode.run(async (node) => {
  node.flags = [flag("a")];
  for (node.reportStatus of [503, undefined]) {
    await runProgram(node.options, `await flags.waitUntilReady(${PATIENCE}); flags.isEnabled("a");`);
  }
  node.greet = () => {};
  const code = "await flags.waitUntilReady(50).catch(({ code }) => console.log(code));";
  assert.equal(await runProgram(node.options, code), "timedOut\n");
}));

test("a move repeats no change", () => FakeNode.run((away) => FakeNode.run(async (home) => {
  const change = (node, revision) => node.send("change", { revision, flag: flag("a", { revision }) });
  away.topology.nodes = [{ id: 2, region: "CO", health: "healthy", web_url: home.url }];
  home.greet = () => home.stream.flushHeaders();
  const client = away.client({ region: "co" });
  const revisions = [];
  client.on("changed", ({ revision }) => revisions.push(revision));
  await once(home, "events");
  for (const revision of [2, 3]) change(away, revision);
  await client.waitForRevision(3, PATIENCE);

  home.greet = () => {
    home.send("hello", { stream: "second", node: 2, region: "CO" });
    for (const revision of [2, 3, 4]) change(home, revision);
  };
  home.greet();
  const [acknowledgement] = await once(home, "acknowledgements");
  await client.waitForRevision(4, PATIENCE);
  assert.deepEqual([revisions, acknowledgement.stream], [[2, 3, 4], "second"]);
  assert.deepEqual(client.node, { url: home.url, id: 2, region: "CO" });
})));

test("the flags of a node that is cut off are stale until it recovers", () => FakeNode.run(async (node) => {
  node.flags = [flag("a")];
  node.hello.stale = true;
  const client = node.client();
  await next(client, "stale");
  assert.deepEqual([await client.waitUntilReady(Infinity), client.details("a").reason], ["stale", "STALE"]);
  node.hello.stale = false;
  node.send("heartbeat", { stale: false });
  await next(client, "ready");
  assert.equal(await client.waitUntilReady(PATIENCE), "live");
}));

test("dates and the expiry of the token go by the cluster's time", () => FakeNode.run(async (node) => {
  node.flags = [flag("a", { start_date: "2100-01-01T00:00:00Z" })];
  node.hello = { time_ms: Date.parse("2100-01-02"), expires_ms: Date.parse("2100-01-15") };
  const client = node.client();
  assert.equal((await next(client, "error")).code, "expiring");
  await client.waitUntilReady(PATIENCE);
  assert.ok(client.isEnabled("a"));
}));

test("a token function is called for each connection, and no token is shown", () => FakeNode.run(async (node) => {
  const tokens = [undefined, TOKEN];
  const client = node.client({ token: async () => (tokens.length > 0 ? tokens.shift() : "renewed") });
  assert.match((await next(client, "error")).message, /cannot read the token/);
  await client.waitUntilReady(PATIENCE);
  node.stream.end();
  assert.equal((await once(node, "events"))[1].authorization, "Bearer renewed");
  assert.doesNotMatch(inspect(node.client(), { showHidden: true, depth: null, getters: true }), new RegExp(TOKEN));
}));

test("closing ends waits, and leaves the flags as stale ones", () => FakeNode.run(async (node) => {
  node.flags = [flag("a")];
  const client = node.client({ usage: false });
  await client.waitUntilReady(PATIENCE);
  client.isEnabled("a");
  await Promise.all([assert.rejects(client.waitForRevision(9, Infinity), { code: "shutDown" }), client.close()]);
  assert.deepEqual([client.details("a").reason, client.node, node.reports], ["STALE", undefined, []]);
}));

test("https follows the settings for the proxy and the authorities", () => inFolder(async (folder) => {
  const caFile = join(folder, "node.pem");
  const request = "req -x509 -newkey ed25519 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", `${request} -keyout key.pem -out node.pem`.split(" "), { cwd: folder, stdio: "pipe" });
  const tunnels = [];
  const server = createServer().on("connect", ({ url, headers }, socket) => {
    tunnels.push(headers["proxy-authorization"]);
    const upstream = connect(url.split(":")[1], "127.0.0.1", () => socket.write("HTTP/1.1 200 OK\r\n\r\n"));
    for (const [from, to] of [[socket, upstream], [upstream, socket]]) from.on("error", () => to.destroy()).pipe(to);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const proxy = `http://shop:secret@127.0.0.1:${server.address().port}`;
  await FakeNode.run(async (node) => {
    await node.client({ caFile, proxy, noProxy: "127.0.0.1" }).waitUntilReady(PATIENCE);
    assert.deepEqual(tunnels, []);
    await runProgram({ ...node.options, caFile, proxy }, `await flags.waitUntilReady(${PATIENCE});`);
    assert.equal(tunnels[0], `Basic ${Buffer.from("shop:secret").toString("base64")}`);
    const distrust = { code: "unauthorized", message: /certificate.*BANDERA_CA/ };
    await assert.rejects(node.client({ proxy }).waitUntilReady(PATIENCE), distrust);

    await node.client({ extraCaFile: caFile }).waitUntilReady(PATIENCE);
    const other = join(folder, "other.pem");
    writeFileSync(other, rootCertificates[0]);
    const code = `console.log(await flags.waitUntilReady(${PATIENCE}).catch(({ code }) => code));`;
    const run = (name) => runProgram({ ...node.options, [name]: other }, code, { NODE_EXTRA_CA_CERTS: caFile });
    assert.deepEqual(await Promise.all(["extraCaFile", "caFile"].map(run)), ["live\n", "unauthorized\n"]);
  }, { key: readFileSync(join(folder, "key.pem")), cert: readFileSync(caFile) });
}));

test("after a suspend, the first evaluation is stale, and a wait reconnects", (t) => FakeNode.run(async (node) => {
  node.flags = [flag("a")];
  const client = node.client();
  await client.waitUntilReady(PATIENCE);
  node.send("heartbeat", {});
  node.flags = [flag("a", { enabled: false })];
  const { now } = Date;
  t.mock.method(Date, "now", () => now() + 60_000);
  assert.equal(client.details("a").reason, "STALE");
  assert.deepEqual([await client.waitUntilReady(PATIENCE), client.isEnabled("a")], ["live", false]);
}));
