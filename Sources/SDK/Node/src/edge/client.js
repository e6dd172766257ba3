"use strict";

const { ClusterClock, Stopwatch } = require("../clock");
const { toBanderaError } = require("../connection/protocol");
const { CutOff } = require("../connection/trouble");
const { BanderaError } = require("../errors");
const { Flags, TIMEOUT } = require("../flags");
const { Notifier } = require("../notifier");
const { DURATION, FUNCTION, TYPES, checkOptions, commonSettings } = require("../options");
const { Store } = require("../store");
const { UsageRecorder } = require("../usage/recorder");
const { Fetcher } = require("./fetcher");
const { Outbox } = require("./outbox");

const MAX_AGE = 5000;
const REFRESH_TIMEOUT = 3000;
/** While the cluster is unreachable, not every request waits for it. */
const RETRY_DELAY = 5000;
const RETRY_DELAY_WITHOUT_FLAGS = 500;
const POLL_INTERVAL = 5;
const SHARED_OPTIONS = /** @type {const} */ ([
  "urls", "environment", "token", "application", "defaultContext", "usage", "staleAfter", "logger",
]);
const EDGE_TYPES = {
  ...Object.fromEntries(SHARED_OPTIONS.map((name) => [name, TYPES[name]])), maxAge: DURATION, fetch: FUNCTION,
};

/** `types/edge.d.ts` documents this class. */
class EdgeClient extends Flags {
  #store;
  #fetcher;
  #outbox;
  #maxAge;
  /** @type {Stopwatch | undefined} Started before the request that brought the flags from a current node. */
  #confirmed;
  /** @type {{ started: Stopwatch, timeout: number } | undefined} */
  #download;
  /** @type {{ error: BanderaError, ended: Stopwatch } | undefined} */
  #failure;

  /** @param {import("../../types/edge").EdgeOptions} options */
  constructor(options) {
    checkOptions(options, EDGE_TYPES);
    const settings = commonSettings(options);
    const clock = new ClusterClock();
    const store = new Store(new Notifier(options.logger ?? console), clock);
    const recorder = options.usage === false ? undefined : new UsageRecorder(store.notifier);
    super(store, recorder, options.defaultContext);
    this.#store = store;
    this.#maxAge = Math.min(options.maxAge ?? MAX_AGE, settings.staleAfter);
    if (options.maxAge !== undefined && options.maxAge > settings.staleAfter) {
      throw new BanderaError("invalidConfiguration", `maxAge must not exceed staleAfter (${settings.staleAfter})`);
    }
    this.#fetcher = new Fetcher(settings, clock, options.fetch);
    this.#outbox = recorder && new Outbox(recorder, this.#fetcher, settings.application);
    store.source = {
      assess: () => {
        const isOld = this.age > settings.staleAfter || this.#failure?.error.code === "unauthorized";
        if (store.hasFlags && isOld) store.setState("stale");
        return false;
      },
    };
  }

  get age() {
    return this.#confirmed?.elapsed ?? Infinity;
  }

  async refresh(timeout = REFRESH_TIMEOUT) {
    const called = new Stopwatch();
    while (this.#isDue(called) && called.elapsed < timeout) {
      const other = this.#download;
      if (!other || other.started.elapsed >= other.timeout) {
        await this.#load(timeout - called.elapsed);
        break;
      }
      // A promise of another request may never settle, so this one polls.
      await pause(POLL_INTERVAL);
    }
    return this.state;
  }

  async flush(timeout = TIMEOUT) {
    await this.#outbox?.flush(timeout);
  }

  /** @param {Stopwatch} called */
  #isDue(called) {
    const delay = this.#store.hasFlags ? RETRY_DELAY : RETRY_DELAY_WITHOUT_FLAGS;
    if (this.#failure && this.#failure.ended.elapsed < delay) return false;
    return this.age >= this.#maxAge + called.elapsed;
  }

  /** @param {number} timeout */
  async #load(timeout) {
    const download = (this.#download = { started: new Stopwatch(), timeout });
    const result = await this.#fetcher.snapshot(timeout).catch(toBanderaError);
    // A download that was frozen must not replace the flags of a later one.
    if (download !== this.#download) return;
    this.#download = undefined;
    if (result instanceof BanderaError) return this.#fail(result);
    const store = this.#store;
    if (!result.isStale || !store.hasFlags) {
      store.replace(result.ruleset);
      store.setState(result.isStale ? "stale" : "cached");
    }
    if (result.isStale) return this.#fail(new CutOff());
    this.#confirmed = download.started;
    this.#failure = undefined;
  }

  /** @param {BanderaError} error */
  #fail(error) {
    if (error.code !== this.#failure?.error.code) this.#store.notifier.fail(error);
    this.#failure = { error, ended: new Stopwatch() };
  }
}

/** @type {(delay: number) => Promise<void>} */
function pause(delay) {
  return new Promise((resolve) => setTimeout(resolve, delay));
}

module.exports = { EdgeClient };
