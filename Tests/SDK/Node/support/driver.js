"use strict";

// The driver that Tests/SDK/Conformance/README.md describes.

const { readFileSync } = require("node:fs");
const { createInterface } = require("node:readline");
const { evaluateCase, parseExactly } = require("./cases");
const { load } = require("./sdk");

const { Client, ContextSigner } = load("@bandera/node");
const { BanderaProvider } = load("@bandera/node/openfeature");
const { Ruleset } = load("./evaluation/ruleset");

let ruleset;
let client;
let provider;
/** The status that OpenFeature would have. */
let status;
let events = [];

const commands = {
  load(_, line) {
    // Unlike those of contexts, the long integers of a ruleset are doubles.
    ruleset = Ruleset.from(JSON.parse(line));
  },
  check: ({ cases }) => ({ results: cases.map((one) => evaluateCase(ruleset, one)) }),
  async start(command) {
    await client?.close();
    const heard = (events = []);
    client = new Client(optionsOf(command));
    for (const kind of ["ready", "changed", "stale", "error"]) {
      client.on(kind, ({ flags, revision, code, message }) => {
        heard.push({ kind, flags, revision, code, message, time_ns: wallClock() * 1e6 });
      });
    }
  },
  ready: async ({ timeout_ms }) => ({ state: await client.waitUntilReady(timeout_ms) }),
  revision: ({ revision, timeout_ms }) => client.waitForRevision(revision, timeout_ms),
  details(command) {
    const { value, variant, reason, errorCode } = client.details(command.flag, command.context, command);
    return { value, variant, reason, error: errorCode };
  },
  track: ({ event, context, flag, value, metadata }) => client.track(event, context, { flag, value, metadata }),
  flush: () => client.flush(),
  status() {
    const { state, revision, node, usage } = client;
    return { state, revision, url: node?.url, dropped: usage.dropped };
  },
  events: () => ({ events: events.splice(0) }),
  time({ flag, contexts, seconds }) {
    const start = performance.now();
    let count = 0;
    do {
      for (const context of contexts) client.isEnabled(flag, context);
      count += contexts.length;
    } while (performance.now() - start < seconds * 1000);
    return { nanoseconds: ((performance.now() - start) * 1e6) / count };
  },
  sign({ key_file, environment, context, unsigned }) {
    const signer = new ContextSigner(readFileSync(key_file));
    return { signature: signer.sign(context, environment, { unsignedAttributes: unsigned }) };
  },
  async provider({ settings, timeout_ms }) {
    await commands.provider_shutdown();
    provider = new BanderaProvider(settings ? optionsOf(settings) : client, { timeout: timeout_ms });
    for (const name of ["READY", "STALE", "ERROR"]) {
      provider.events.addHandler(`PROVIDER_${name}`, ({ errorCode }) => (status = errorCode ? "FATAL" : name));
    }
  },
  async provider_initialize() {
    await provider.initialize().catch((error) => {
      status = error.code === "PROVIDER_FATAL" ? "FATAL" : "ERROR";
      throw error;
    });
    status = "READY";
  },
  async provider_shutdown() {
    await provider?.onClose();
    status = "NOT_READY";
  },
  provider_status: () => ({ status }),
  async provider_details({ flag, context, default: fallback }) {
    const { value, variant, reason, errorCode } = await provider.resolveStringEvaluation(flag, fallback, context);
    return { value, variant, reason, error: errorCode };
  },
  provider_track: ({ event, context, value, fields }) => provider.track(event, context, { value, ...fields }),
  async close() {
    await commands.provider_shutdown();
    await client?.close();
  },
};

function optionsOf(command) {
  return {
    urls: command.urls,
    environment: command.environment,
    token: command.token,
    tokenFile: command.token_file,
    flagFile: command.flag_file,
    application: command.application,
    region: command.region,
    cacheFile: command.cache,
    caFile: command.ca,
    discover: command.discover,
    staleAfter: command.stale_after_ms,
    homeStableFor: command.home_stable_ms,
  };
}

/** Milliseconds since 1970, with fractions. */
function wallClock() {
  return performance.timeOrigin + performance.now();
}

async function answer(line) {
  try {
    const command = parseExactly(line);
    return (await commands[command.do](command, line)) ?? {};
  } catch (error) {
    return { failure: error.message };
  }
}

async function main() {
  for await (const line of createInterface({ input: process.stdin })) {
    process.stdout.write(`${JSON.stringify(await answer(line))}\n`);
  }
  await commands.close();
}

main();
