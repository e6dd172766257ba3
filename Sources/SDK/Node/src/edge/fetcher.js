"use strict";

const { commonHeaders, errorOf, isTransient, readJSON, toBanderaError } = require("../connection/protocol");
const { TokenSource } = require("../connection/token");
const { CutOff } = require("../connection/trouble");
const { BanderaError } = require("../errors");
const { EventParser } = require("../stream/parser");
const { Receiver } = require("../stream/receiver");
const { within } = require("../timers");

/** @typedef {{ ruleset: import("../evaluation/ruleset").Ruleset, isStale: boolean }} Snapshot */
/** @typedef {{ url: string, token: string, signal: AbortSignal }} Attempt */

/** The requests of an edge client. Each tries the nodes in turn, and none outlives its timeout. */
class Fetcher {
  /** The node that answered last is first. */
  #urls;
  #environment;
  #tokens;
  #fetch;
  #clock;

  /**
   * @param {ReturnType<typeof import("../options").commonSettings>} settings
   * @param {import("../clock").ClusterClock} clock
   * @param {import("../../types/edge").Fetch} send
   */
  constructor({ urls, environment, token }, clock, send = (url, init) => fetch(url, init)) {
    this.#urls = urls;
    this.#environment = environment;
    this.#tokens = new TokenSource(token);
    this.#clock = clock;
    this.#fetch = send;
  }

  /**
   * Resolves with all flags. They are stale only if no node has current ones.
   *
   * @param {number} timeout
   */
  async snapshot(timeout) {
    /** @type {Snapshot | undefined} */
    let stale;
    return this.#atAnyNode(timeout, async (attempt) => {
      const snapshot = await this.#readSnapshot(attempt);
      if (!snapshot.isStale) return snapshot;
      stale = snapshot;
      throw new CutOff();
    }).catch((error) => stale ?? Promise.reject(error));
  }

  /**
   * Resolves when a node has accepted or rejected a report.
   *
   * @param {string} body @param {number} timeout
   */
  report(body, timeout) {
    return this.#atAnyNode(timeout, async (attempt) => {
      const response = await this.#request(attempt, "reports", { "content-type": "application/json" }, body);
      const answer = await answerOf(response, attempt);
      if (isTransient(answer.status)) throw errorOf(answer);
      return answer;
    });
  }

  /** @type {(attempt: Attempt) => Promise<Snapshot>} A resumed stream would not mark the end of its backlog. */
  async #readSnapshot(attempt) {
    const response = await this.#request(attempt, "events", { accept: "text/event-stream" });
    if (response.status !== 200) throw errorOf(await answerOf(response, attempt));
    const parser = new EventParser();
    const receiver = new Receiver(this.#environment, false);
    let isStale = false;
    for await (const bytes of chunksOf(response)) {
      for (const event of parser.parse(bytes)) {
        const message = receiver.receive(event);
        if (message?.type === "update" && message.snapshot) return { ruleset: message.snapshot, isStale };
        if (!message || message.type === "update") continue;
        isStale = message.data.stale === true;
        this.#clock.correct(message.data.time_ms, message.type === "hello");
      }
    }
    throw new BanderaError("protocolViolation", "the response has no flags");
  }

  /** @param {Attempt} attempt @param {string} resource @param {object} headers @param {string} [body] */
  #request({ url, token, signal }, resource, headers, body) {
    // Some runtimes refuse a `fetch` that is called as a method.
    const send = this.#fetch;
    return send(`${url}/api/v1/environments/${this.#environment}/${resource}`, {
      method: body === undefined ? "GET" : "POST",
      headers: { ...headers, ...commonHeaders("edge", token) },
      redirect: "manual",
      body,
      signal,
    });
  }

  /** @type {<T>(timeout: number, call: (attempt: Attempt) => Promise<T>) => Promise<T>} */
  async #atAnyNode(timeout, call) {
    const deadline = performance.now() + timeout;
    const urls = this.#urls;
    const failures = [];
    for (const [index, url] of urls.entries()) {
      const abort = new AbortController();
      const { signal } = abort;
      const share = Math.max(Math.ceil((deadline - performance.now()) / (urls.length - index)), 0);
      try {
        const calling = this.#tokens.renew(signal).then((token) => call({ url, token, signal }));
        const result = await within(share, calling, () => new BanderaError("timedOut", `no answer within ${share} ms`));
        this.#urls = [...new Set([url, ...urls])];
        return result;
      } catch (/** @type {any} */ error) {
        // The errors of `fetch` have their reason as a cause.
        const { code, message } = toBanderaError(error?.cause ?? error);
        failures.push({ code, message: `${url}: ${message}` });
      } finally {
        abort.abort();
      }
    }
    const { code } = failures.find((failure) => failure.code !== "unauthorized") ?? failures[0];
    throw new BanderaError(code, failures.slice(0, 3).map(({ message }) => message).join("; "));
  }
}

/** @param {import("../../types/edge").FetchResponse} response @param {Attempt} attempt */
async function answerOf(response, { token }) {
  return { status: response.status, json: await readJSON(chunksOf(response)), token, retryAfter: 0 };
}

/** @param {import("../../types/edge").FetchResponse} response Not every runtime can iterate over a body. */
async function* chunksOf({ body }) {
  const reader = body?.getReader();
  for (let chunk; (chunk = await reader?.read())?.value;) yield chunk.value;
}

module.exports = { Fetcher };
