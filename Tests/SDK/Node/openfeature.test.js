"use strict";

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { setImmediate } = require("node:timers/promises");
const { load } = require("./support/sdk");

const { BanderaProvider } = load("@bandera/node/openfeature");
const { InMemoryFlags } = load("@bandera/node/testing");

const ANA = { targetingKey: "ana" };

function heardFrom(provider) {
  const heard = [];
  for (const type of ["READY", "STALE", "ERROR", "CONFIGURATION_CHANGED"]) {
    provider.events.addHandler(`PROVIDER_${type}`, ({ flagsChanged }) => heard.push(flagsChanged ?? type));
  }
  return heard;
}

test("the provider resolves each type, and tracks", async () => {
  const flags = new InMemoryFlags();
  const provider = new BanderaProvider(flags);
  for (const [type, value] of Object.entries({ Boolean: true, String: "a", Number: 0.5, Object: { a: 1 } })) {
    flags.set(type, value).set("other", type === "String" ? 1 : "a");
    const resolve = (key) => provider[`resolve${type}Evaluation`](key, null, ANA);
    const { value: resolved, variant, reason } = await resolve(type);
    assert.deepEqual([resolved, variant, reason], [value, "value", "STATIC"]);
    assert.equal((await resolve("other")).errorCode, "TYPE_MISMATCH");
  }
  provider.track("latency", ANA, { flag: "Boolean", value: 4, page: "/" });
  const event = { event: "latency", context: ANA, flagKey: "Boolean", variant: "value", value: 4 };
  assert.deepEqual(flags.events, [{ ...event, metadata: { page: "/" } }]);
});

test("the provider passes on events from its start to its close", async () => {
  const flags = new InMemoryFlags().setState("cached");
  const provider = new BanderaProvider(flags, { timeout: 0 });
  const heard = heardFrom(provider);
  await provider.initialize();
  await setImmediate();
  await flags.setState("live").set("a", true).setState("stale").flush();
  await provider.onClose();
  await flags.setState("live").flush();
  assert.deepEqual(heard, ["STALE", "READY", ["a"], "STALE"]);
});

test("a provider that starts without flags recovers", async () => {
  const flags = new InMemoryFlags().setState("not_ready");
  const provider = new BanderaProvider(flags, { timeout: 0 });
  const heard = heardFrom(provider);
  await assert.rejects(provider.initialize(), { code: "timedOut" });
  await flags.setState("live").flush();
  assert.deepEqual(heard, ["READY"]);
});
