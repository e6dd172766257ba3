"use strict";

const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const { execFile } = require("node:child_process");
const { once } = require("node:events");
const { test } = require("node:test");
const { promisify } = require("node:util");
const { FakeNode } = require("./support/fake-node");
const { PATIENCE, PATIENT, flag } = require("./support/fixtures");
const { PACKAGE, load } = require("./support/sdk");

const { Ruleset } = load("./evaluation/ruleset");
const { Flags } = load("./flags");
const { Notifier } = load("./notifier");
const { Store } = load("./store");
const { UsageRecorder } = load("./usage/recorder");
const { toRawReports } = load("./usage/reports");

const ANA = { targetingKey: "ana", plan: "PRO" };
const FLAGS = [
  flag("a", { revision: 7 }),
  flag("released", { revision: 3, release: 2, target_plans: ["PRO"], phase: { id: 3, experiment: 2 } }),
];

/** Returns flags whose clock advances with each reading, and functions that take their raw events. */
function recording() {
  let time = 0;
  const store = new Store(new Notifier({ warn() {} }), { now: () => ++time });
  store.replace(Ruleset.from({ flags: FLAGS }));
  store.setState("live");
  const recorder = new UsageRecorder(store.notifier);
  const identify = () => ({ id: randomUUID() });
  const bodies = () => [...toRawReports(recorder.raw.take(), identify)].map(({ body }) => body);
  return { flags: new Flags(store, recorder), raw: recorder.raw, bodies, rows: () => JSON.parse(bodies()[0]).events };
}

function withClient(receipt, body) {
  return FakeNode.run(async (node) => {
    Object.assign(node, { flags: FLAGS, receipt });
    const client = node.client();
    await client.waitUntilReady(PATIENCE);
    await body(node, client);
  });
}

const names = (node) => node.distinctReports.flatMap(({ events }) => events ?? []).map(({ name }) => name);
const nested = (depth) => (depth === 0 ? 1 : { a: nested(depth - 1) });

test("evaluations add up, and other events have a row each", () => {
  const { flags, rows } = recording();
  for (const key of ["a", "a", "unknown", "released"]) flags.isEnabled(key, ANA);
  flags.isEnabled("released", { targetingKey: "x".repeat(1025), role: "\ud800" });
  flags.track("latency", ANA, { flag: "a", value: 1.5, variant: "off" });
  for (const key of [undefined, undefined, "a", "unknown"]) flags.track("order", {}, { flag: key });
  for (const name of ["evaluation", "$eligible_error", "click", "", 5]) flags.track(name, ANA);
  const ana = { user: "ana", plan: "PRO", count: 1 };
  assert.deepEqual(rows(), [
    { name: "evaluation", flag: "a", variant: "on", revision: 7, ...ana, time: 1, count: 2 },
    { name: "evaluation", flag: "released", variant: "on", revision: 3, phase: 3, ...ana, time: 3 },
    { name: "evaluation", flag: "released", variant: "off", revision: 3, role: "(others)", time: 4, count: 1 },
    { name: "latency", flag: "a", variant: "off", revision: 7, ...ana, sum: 1500, time: 5 },
    { name: "order", time: 6, count: 1 },
    { name: "order", time: 7, count: 1 },
    { name: "order", flag: "a", variant: "on", revision: 7, time: 8, count: 1 },
    { name: "order", flag: "unknown", time: 9, count: 1 },
  ]);
});

test("metadata is copied, and an event is kept without invalid metadata", () => {
  const { flags, rows } = recording();
  const cycle = {};
  cycle.self = cycle;
  const largest = { a: "é".repeat(2044) };
  const native = { at: new Date(0), set: new Set([1n]), map: new Map([["a", null]]) };
  const throws = { toJSON: assert.fail };
  const invalid = [cycle, throws, nested(9), { a: `${largest.a}x` }, { a: "\ud800" }, { "\ud800": 1 }, [], "a", null];
  for (const metadata of [native, largest, nested(8), ...invalid]) flags.track("click", ANA, { flag: "a", metadata });
  native.set.add(2);
  assert.deepEqual(rows().map(({ metadata }) => metadata), [
    { at: "1970-01-01T00:00:00.000Z", set: [1], map: { a: null } }, largest, nested(8), ...invalid.map(() => undefined),
  ]);
});

test("rows and bytes are limited, also while they are in flight", () => {
  for (const [count, metadata, keptMin] of [[50_010, undefined, 50_000], [4300, { a: "x".repeat(4000) }, 4000]]) {
    const { flags, raw, bodies } = recording();
    for (let number = 0; number < count; number++) flags.track("order", ANA, { metadata });
    const texts = bodies();
    const reports = texts.map((text) => JSON.parse(text));
    const kept = reports.flatMap(({ events }) => events).length;
    assert.ok(texts.every((text) => text.length <= 2 ** 20) && reports.every(({ events }) => events.length <= 10_000));
    assert.ok(kept >= keptMin && kept < count);
    assert.equal(reports.reduce((sum, report) => sum + report.events_dropped, kept), count);
    flags.track("order", ANA, { metadata });
    assert.equal(raw.take().dropped, 1);
  }
});

test("a process that only tracks an event sends it before it exits", () => FakeNode.run(async (node) => {
  node.receipt = { keep_events: true };
  const program = `import { Client } from "@bandera/node";
    new Client(${JSON.stringify(node.options)}).track("order");`;
  const settings = { cwd: PACKAGE, env: { ...process.env, ...PATIENT } };
  await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], settings);
  assert.deepEqual([node.reports[0].events, names(node)], [undefined, ["order"]]);
}));

test("events are collected only while responses ask for them", () => withClient({}, async (node, client) => {
  for (const [name, keep] of [["discarded", false], ["ignored", true], ["kept", true]]) {
    node.receipt = { keep_events: keep };
    client.track(name, ANA);
    await client.flush(PATIENCE);
  }
  node.receipt = {};
  client.isEnabled("a", ANA);
  await client.flush(PATIENCE);
  assert.deepEqual(names(node), ["kept"]);
}));

test("observations pass raw events that are repeated", () => withClient({ keep_events: true }, async (node, client) => {
  node.rawStatus = 503;
  client.isEnabled("a", ANA);
  const flushed = client.flush(PATIENCE);
  while (names(node).length === 0) await once(node, "reports");
  client.isEnabled("released", ANA);
  while (!node.reports.some(({ observations }) => observations?.length)) await once(node, "reports");
  node.rawStatus = 200;
  await Promise.all([flushed, client.flush(PATIENCE)]);
  const attempts = node.reports.filter(({ events }) => events?.[0].flag === "a");
  assert.ok(attempts.length > 1);
  for (const attempt of attempts) assert.deepEqual(attempt, attempts[0]);
  assert.deepEqual(client.usage, { reported: 2, dropped: 0 });
}));
