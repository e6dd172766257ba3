"use strict";

// A search service behind a flag. The middleware reports latency and errors, so that a guardrail can roll it back.
//
//   PORT          the port on 127.0.0.1 (3000)
//   FLAG          the key of the flag (new_search)
//   FAIL_VARIANT  a variant whose search fails, to try a guardrail

const { Client } = require("@bandera/node");
const express = require("express");

const { PORT = 3000, FLAG: flag = "new_search", FAIL_VARIANT } = process.env;
const flags = Client.fromEnvironment();
const app = express();

function search(variant, query) {
  if (FAIL_VARIANT && variant === FAIL_VARIANT) throw new Error(`the search '${variant}' has failed`);
  return query ? [`${query}, by ${variant}`] : [];
}

app.use(flags.middleware((request) => ({ targetingKey: request.query.user })));

app.get("/search", (request, response) => {
  const { variant, reason, revision } = flags.details(flag);
  try {
    response.json({ variant: variant ?? null, reason, revision, results: search(variant, request.query.q) });
  } catch (error) {
    response.status(500).json({ variant, revision, error: error.message });
  }
});

async function main() {
  // Without flags, the service starts with its defaults. The client keeps trying.
  await flags.waitUntilReady().catch((error) => console.warn(error.message));
  const server = app.listen(PORT, "127.0.0.1");
  for (const signal of ["SIGTERM", "SIGINT"]) process.once(signal, () => server.close(() => flags.close()));
}

main();
