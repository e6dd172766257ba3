"use strict";

const { ClusterClock } = require("./clock");
const { Connection } = require("./connection/connection");
const { Transport } = require("./connection/transport");
const { beforeExit } = require("./exit");
const { CacheFile } = require("./files/cache-file");
const { watchFlagFile } = require("./files/flag-file");
const { Flags, TIMEOUT } = require("./flags");
const { Notifier } = require("./notifier");
const { checkOptions, checked, clusterSettings, withVariables } = require("./settings");
const { Store } = require("./store");
const { UsageRecorder } = require("./usage/recorder");
const { Reporter } = require("./usage/reporter");

/** @typedef {import("../types").Options} Options */

const LAST_REPORT_TIMEOUT = 1000;

/** Joins the parts of a client, and ends them. `types/index.d.ts` documents its methods. */
class Client extends Flags {
  #store;
  #recorder;
  /** @type {Transport | undefined} */
  #transport;
  /** @type {Connection | undefined} */
  #connection;
  /** @type {Reporter | undefined} */
  #reporter;
  /** @type {CacheFile | undefined} */
  #cache;
  /** @type {() => void} */
  #stopWatching;
  /** @type {Promise<void> | undefined} */
  #closing;

  /** @param {Options} options */
  constructor(options) {
    checkOptions(options);
    const { flagFile, cacheFile } = options;
    const clock = new ClusterClock();
    const store = new Store(new Notifier(options.logger ?? console), clock);
    const recorder = flagFile || options.usage === false ? undefined : new UsageRecorder(store.notifier);
    super(store, recorder, options.defaultContext);
    this.#store = store;
    this.#recorder = recorder;
    if (flagFile) {
      this.#stopWatching = checked("flagFile", () => watchFlagFile(flagFile, options.environment, store));
      return;
    }

    const settings = clusterSettings(options);
    this.#cache = cacheFile ? new CacheFile(cacheFile, settings, store) : undefined;
    this.#cache?.load();
    this.#transport = new Transport(settings);
    this.#connection = new Connection(settings, this.#transport, store, clock, this.#cache);
    this.#reporter = recorder && new Reporter(recorder, this.#transport, this.#connection, store.notifier);
    this.#stopWatching = beforeExit(() => {
      // Only news counts, so that a report that keeps failing does not keep the process alive.
      if (this.#cache?.isOutdated || this.#reporter?.hasNews) void this.#finishWork();
    });
  }

  /** @param {Options} options */
  static fromEnvironment(options = {}, variables = process.env) {
    return new Client(withVariables(options, variables));
  }

  get node() {
    return this.#connection?.node;
  }

  get usage() {
    return { reported: this.#reporter?.reported ?? 0, dropped: this.#recorder?.dropped ?? 0 };
  }

  async flush(timeout = TIMEOUT) {
    await this.#reporter?.flush(timeout);
  }

  close() {
    return (this.#closing ??= this.#shutDown());
  }

  async #shutDown() {
    this.#stopWatching();
    const finished = this.#finishWork();
    this.#connection?.close();
    this.#store.close();
    await finished;
    this.#reporter?.close();
    this.#transport?.close();
  }

  async #finishWork() {
    await Promise.allSettled([this.flush(LAST_REPORT_TIMEOUT), this.#cache?.save()]);
  }
}

module.exports = { Client };
