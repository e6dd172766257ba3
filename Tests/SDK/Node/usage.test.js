"use strict";

const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const { test } = require("node:test");
const { flag, seeded } = require("./support/fixtures");
const { load } = require("./support/sdk");

const { Ruleset } = load("./evaluation/ruleset");
const { Flags } = load("./flags");
const { Notifier } = load("./notifier");
const { Store } = load("./store");
const { UsageCounts } = load("./usage/counts");
const { Observations } = load("./usage/observations");
const { UsageRecorder } = load("./usage/recorder");
const { toReports } = load("./usage/reports");

const ANA = { targetingKey: "ana", plan: "PREMIUM" };

function measured(key, phase, members) {
  const weights = [{ variation: "on", weight: 50 }, { variation: "off", weight: 50 }];
  return flag(key, { weights, phase: { id: 3, experiment: 2, ...phase }, ...members });
}

/** Returns flags whose clock advances with each reading, and a function that takes their reports. */
function recording(...definitions) {
  let time = 0;
  const store = new Store(new Notifier({ warn() {} }), { now: () => ++time });
  store.replace(Ruleset.from({ flags: definitions }));
  store.setState("live");
  const recorder = new UsageRecorder(store.notifier);
  const bodies = () => [...toReports(recorder.take(), () => ({ id: randomUUID() }))].map(({ body }) => body);
  return { flags: new Flags(store, recorder), recorder, bodies, report: () => JSON.parse(bodies()[0]) };
}

test("events add up by variant and fields, without unknown flags and invalid values", () => {
  const { flags, report } = recording(flag("a"), flag("half", { rollout_percentage: 50 }));
  for (const key of ["a", "a", "unknown"]) flags.isEnabled(key, ANA);
  flags.isEnabled("half");
  for (const value of [1.5, 2, -1, NaN, undefined]) flags.track("latency", ANA, { flag: "a", value });
  flags.track("feedback", ANA, { flag: "a", value: 6 });
  flags.track("error", {}, { flag: "a", variant: "off" });
  flags.track("click", ANA);
  const { usage, users, dropped, start } = report();
  assert.deepEqual(usage, [
    { flag: "a", variant: "on", plan: "PREMIUM", counts: { evaluations: 2, latencies: 2, latency_microseconds: 3500 } },
    { flag: "half", counts: { evaluations: 1 } },
    { flag: "a", variant: "off", counts: { evaluations: 0, errors: 1 } },
  ]);
  assert.deepEqual([users, dropped, start], [[{ flag: "a", variant: "on", keys: ["ana"] }], 5, 1]);
});

test("invalid Unicode is an error only where a flag reads it, and is counted", () => {
  const definitions = [measured("off", {}, { enabled: false }), flag("paid", { target_plans: ["PRO"] })];
  const { flags, report } = recording(...definitions);
  const context = { targetingKey: "\ud800", plan: "\udc00" };
  const results = definitions.map(({ key }) => flags.details(key, context));
  assert.deepEqual(results.map(({ variant, errorCode }) => variant ?? errorCode), ["off", "INVALID_CONTEXT"]);
  const { usage, users } = report();
  assert.deepEqual(usage.map(({ plan, counts }) => [plan, counts.evaluations]), [["(others)", 1], ["(others)", 1]]);
  assert.deepEqual(users, []);
});

test("a custom event with a flag counts only for that flag", () => {
  const { flags, report } = recording(...["a", "b"].map((key) => measured(key, { events: ["order"] })));
  for (const key of ["b", "unknown"]) flags.track("order", ANA, { flag: key });
  assert.deepEqual(report().observations.map(({ flag }) => flag), ["b"]);
});

test("outcomes keep their own times only in a phase with a window", () => {
  const events = ["evaluation", "order"];
  const { flags, report } = recording(measured("a", { events }), measured("b", { events, window_seconds: 60 }));
  for (const value of [-0.0005, 2]) {
    flags.isEnabled("b", ANA);
    flags.track("order", ANA, { value });
  }
  for (const name of ["evaluation", "unmeasured"]) flags.track(name, ANA);
  assert.deepEqual(report().observations.map(({ flag, event, time, count, sum }) => [flag, event, time, count, sum]), [
    ["b", undefined, 1, 2, undefined],
    ["a", "order", 2, 2, 1999],
    ["b", "order", 2, 1, -1],
    ["b", "order", 4, 1, 2000],
  ]);
});

test("an error is also an eligible one if its user would be exposed", () => {
  const events = ["error", "$eligible_error"];
  const { flags, report } = recording(measured("a", { events }, { release: 2, target_plans: ["PREMIUM"] }));
  for (const context of [ANA, { targetingKey: "luis" }]) flags.track("error", context, { flag: "a" });
  const rows = report().observations.map(({ unit, event }) => `${unit} ${event}`);
  assert.deepEqual(rows, ["ana error", "ana $eligible_error", "luis error"]);
});

test("a sum that would lose digits goes on in another row", () => {
  const { flags, report } = recording(measured("a", { events: ["order"] }));
  for (let count = 0; count < 10; count++) flags.track("order", ANA, { value: 1e12 });
  assert.deepEqual(report().observations.map(({ sum }) => sum), [9e15, 1e15]);
});

test("a full buffer keeps the totals and the outcomes of its units, and tells each phase its loss", () => {
  const { flags, recorder, report } = recording(measured("a", { events: ["order"] }));
  recorder.batch.usage = new UsageCounts({ namedRows: 5, rows: 10, keys: 1000 });
  recorder.batch.observations = new Observations(10);
  for (let number = 0; number < 100; number++) flags.isEnabled("a", { targetingKey: number, company: number });
  for (const targetingKey of [0, 99]) flags.track("order", { targetingKey });
  const { usage, observations: [loss, ...rows], dropped } = report();
  assert.equal(usage.reduce((sum, { counts }) => sum + counts.evaluations, 0), 100);
  assert.deepEqual(usage.slice(5).map(({ company }) => company), ["(others)", "(others)"]);
  assert.deepEqual([loss, dropped], [{ flag: "a", phase: 3, dropped: 93 }, 93]);
  assert.equal(rows.map(({ unit }) => unit).join(""), "012345670");
});

test("reports stay within the limits, and together have everything", () => {
  for (const [users, lengthMax] of [[600, 1000], [12_000, 1]]) {
    const random = seeded(users);
    const { flags, bodies } = recording(measured("a", {}));
    for (let number = 0; number < users; number++) {
      flags.isEnabled("a", { targetingKey: number + "\u0001".repeat(random() * lengthMax) });
    }
    const texts = bodies();
    const reports = texts.map((text) => JSON.parse(text));
    assert.ok(texts.length > 1 && texts.every((text) => Buffer.byteLength(text) <= 2 ** 20));
    assert.ok(reports.every((one) => one.usage.length + one.users.length + one.observations.length <= 10_000));
    assert.equal(new Set(reports.map(({ id }) => id)).size, reports.length);
    assert.equal(reports.flatMap((one) => one.observations).length, users);
    assert.equal(reports.flatMap((one) => one.users).flatMap(({ keys }) => keys).length, users);
  }
});

test("an exposure has its variant, company, plan and region, and adds up only with equal ones", () => {
  const { flags, report } = recording(flag("a", { release: 2, phase: { id: 3, experiment: 2, events: ["order"] } }));
  const globex = { ...ANA, company: "globex", region: "MX", role: "ADMIN" };
  const others = ["x".repeat(1025), "\ud800"].map((company) => ({ targetingKey: "ana", company, plan: "" }));
  for (const context of [globex, { ...globex, role: "GUEST" }, { ...globex, region: "CO" }, ...others]) {
    flags.isEnabled("a", context);
  }
  flags.track("order", globex);
  const common = { flag: "a", phase: 3, unit: "ana" };
  const exposure = { ...common, arm: 1, variant: "on" };
  assert.deepEqual(report().observations, [
    { ...exposure, company: "globex", plan: "PREMIUM", region: "MX", time: 1, count: 2 },
    { ...exposure, company: "globex", plan: "PREMIUM", region: "CO", time: 3, count: 1 },
    { ...exposure, company: "(others)", time: 4, count: 2 },
    { ...common, event: "order", time: 6, count: 1 },
  ]);
});

test("outcomes of a percentile add up only if two significant digits agree", () => {
  const events = ["order"];
  const { flags, report } = recording(measured("a", { events, percentile_events: events }), measured("b", { events }));
  for (const value of [0, 0.099, 0.1, 0.101, 0.11, 0.111, -0.101, -0.11, 991, 1000, 1000.001]) {
    flags.track("order", ANA, { value });
  }
  const rows = report().observations;
  assert.deepEqual(rows.filter(({ flag }) => flag === "a").map(({ count, sum }) => [count, sum]), [
    [1, undefined], [1, 99], [1, 100], [2, 211], [1, 111], [2, -211], [2, 1_991_000], [1, 1_000_001],
  ]);
  assert.equal(rows.filter(({ flag }) => flag === "b").length, 1);
});

test("failures add up by flag and code, within the limits of a report", () => {
  const { flags, report } = recording(flag("a"));
  for (let count = 0; count < 2; count++) flags.stringValue("a", "");
  flags.isEnabled(`\ud800${"😀".repeat(40)}`);
  for (let number = 0; number < 300; number++) flags.isEnabled(`unknown-${number}`);
  const { failures } = report();
  assert.deepEqual([failures[0], failures[1], failures.at(-1), failures.length], [
    { flag: "a", code: "TYPE_MISMATCH", count: 2 },
    { flag: `\ufffd${"😀".repeat(31)}`, code: "FLAG_NOT_FOUND", count: 1 },
    { flag: "(others)", code: "FLAG_NOT_FOUND", count: 108 },
    195,
  ]);
});
