"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { FakeNode } = require("./support/fake-node");
const { PATIENCE, flag, next } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { EdgeClient } = load("@bandera/node/edge");

const HOUR = 3_600_000;

/** Runs a test with a node that has the flag `a`, a function that makes clients, and one that skips time. */
function edgeTest(name, body) {
  test(name, (t) => FakeNode.run((node) => {
    const { now } = Date;
    let skipped = 0;
    t.mock.method(Date, "now", () => now() + skipped);
    node.flags = [flag("a")];
    const common = { ...node.options, maxAge: HOUR, staleAfter: 2 * HOUR, logger: { warn() {} } };
    return body(node, (options) => new EdgeClient({ ...common, ...options }), (time) => (skipped += time));
  }));
}

edgeTest("requests share one download, and the reason follows the age", async (node, create, skip) => {
  let downloads = 0;
  node.on("events", () => downloads++);
  const flags = create();
  assert.deepEqual([flags.state, flags.age], ["not_ready", Infinity]);
  assert.deepEqual(await Promise.all([flags.refresh(PATIENCE), flags.refresh(PATIENCE)]), ["cached", "cached"]);
  await flags.refresh(PATIENCE);
  assert.deepEqual([downloads, flags.isEnabled("a"), flags.details("a").reason], [1, true, "CACHED"]);
  node.flags = [flag("a", { enabled: false })];
  skip(3 * HOUR);
  assert.equal(flags.details("a").reason, "STALE");
  assert.deepEqual([await flags.refresh(PATIENCE), flags.isEnabled("a")], ["cached", false]);
});

edgeTest("a node that is cut off is the last resort, and replaces no flags", async (node, create, skip) => {
  const flags = create();
  await flags.refresh(PATIENCE);
  [node.hello.stale, node.flags] = [true, []];
  skip(3 * HOUR);
  assert.deepEqual([await flags.refresh(PATIENCE), flags.isEnabled("a")], ["stale", true]);
  assert.equal(await create().refresh(PATIENCE), "stale");
  await FakeNode.run(async ({ url }) => {
    assert.equal(await create({ urls: [node.url, url] }).refresh(PATIENCE), "cached");
  });
});

edgeTest("a refused token makes the flags stale, and a request that hangs ends", async (_, create, skip) => {
  let send = fetch;
  const flags = create({ fetch: (...call) => send(...call) });
  await flags.refresh(PATIENCE);
  skip(1.5 * HOUR);
  send = async () => ({ status: 401, body: null });
  const [state, { code }] = await Promise.all([flags.refresh(PATIENCE), next(flags, "error")]);
  assert.deepEqual([state, code], ["stale", "unauthorized"]);
  assert.equal(await create({ fetch: () => new Promise(() => {}) }).refresh(10), "not_ready");
});

edgeTest("a flush waits for the commit, and the next repeats a report that has failed", async (node, create) => {
  const flags = create({ application: "shop" });
  await flags.refresh(PATIENCE);
  flags.isEnabled("a");
  node.reportStatus = 503;
  await assert.rejects(flags.flush(PATIENCE), { code: "unavailable" });
  [node.reportStatus, node.receipt] = [200, { keep_events: true }];
  await flags.flush(PATIENCE);
  await flags.flush(PATIENCE);
  const [first, second, raw, ...others] = node.reports;
  assert.deepEqual([second, raw.events.length, others], [first, 1, []]);
  assert.deepEqual([first.application, first.wait_for_commit], ["shop", true]);
});
