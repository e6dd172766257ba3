"use strict";

// The driver that Tests/SDK/Conformance/README.md describes.

const { createInterface } = require("node:readline");
const { evaluateCase, parseExactly } = require("./cases");
const { load } = require("./sdk");

const { Client } = load("@bandera/node");
const { Ruleset } = load("./evaluation/ruleset");

let ruleset;
let client;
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
    client = new Client({
      urls: command.urls,
      environment: command.environment,
      token: command.token,
      tokenFile: command.token_file,
      flagFile: command.flag_file,
      region: command.region,
      cacheFile: command.cache,
      caFile: command.ca,
      discover: command.discover,
      staleAfter: command.stale_after_ms,
      homeStableFor: command.home_stable_ms,
    });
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
  close: () => client?.close(),
};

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
  await client?.close();
}

main();
