// The calls of Driver/Driver.swift, for the browser SDK.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";

let flags, options;

// A visible page, whose storage is a folder.
const file = (key) => `${options.cache}/${encodeURIComponent(key)}`;
const storage = { setItem: (key, text) => writeFileSync(file(key), text), removeItem: (key) => rmSync(file(key), { force: true }) };
Object.defineProperties(globalThis, {
  document: { value: {} },
  navigator: { value: {} },
  localStorage: { value: new Proxy(storage, { get: (_, key) => storage[key] ?? readFileSync(file(key), "utf8") }) },
});

// Without a package.json, Node.js would read the file as CommonJS.
const source = readFileSync(new URL("../../../Sources/SDK/Browser/bandera.js", import.meta.url), "base64");
const { createClient, fetchFlags } = await import(`data:text/javascript;base64,${source}`);

const calls = {
  create(command) {
    options = { ...command, url: command.urls, start: true };
    flags = createClient(options);
  },
  status() {},
  ready: () => flags.ready(),
  identify: ({ context, signature }) => void flags.identify(context, { signature }),
  prefetch: async ({ context }) => void flags.identify(context, { bootstrap: await fetchFlags({ ...options, context }) }),
  pause: () => void flags.close(),
  resume: () => flags.start(),
  flush: () => flags.flush(),
  error: () => flags.state.error ?? null,
  metric: ({ name, amount, metadata }) => flags.trackMetric(name, amount, metadata),
  track: ({ name, key, amount, metadata }) => flags.track(name, key, amount, metadata),
  details: ({ key, fallback = null }) => flags.details(key, fallback),
};

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line);
  try {
    const answer = await calls[command.call](command);
    console.log(JSON.stringify(answer === undefined ? flags.status : answer));
  } catch (error) {
    console.log(JSON.stringify({ thrown: error.message }));
  }
}
process.exit();
