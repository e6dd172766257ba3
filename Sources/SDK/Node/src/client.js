"use strict";

const { ClusterClock } = require("./clock");
const { Connection } = require("./connection/connection");
const { Transport } = require("./connection/transport");
const { closed } = require("./errors");
const { beforeExit } = require("./exit");
const { CacheFile } = require("./files/cache-file");
const { watchFlagFile } = require("./files/flag-file");
const { TIMEOUT } = require("./flags");
const { Notifier } = require("./notifier");
const { checkOptions, checked, withVariables } = require("./options");
const { ServerFlags } = require("./server-flags");
const { clusterSettings } = require("./settings");
const { Store } = require("./store");
const { after, within } = require("./timers");
const { UsageRecorder } = require("./usage/recorder");
const { Reporter } = require("./usage/reporter");

/** @typedef {import("../types").Options} Options */

const LAST_REPORT_TIMEOUT = 2000;
const LEAVING_TIMEOUT = 1000;
/** Longer than the last work of any client at exit. */
const REJOIN_DELAY = 3000;

/** Joins the parts of a client, and ends them. `types/index.d.ts` documents its methods. */
class Client extends ServerFlags {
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
  #hasLeft = false;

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
    this.#reporter = recorder
      && new Reporter(recorder, this.#transport, this.#connection, store.notifier, settings.application);
    this.#stopWatching = beforeExit(() => this.#prepareExit());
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
    this.#connection?.stop();
    this.#store.close();
    await this.#leave();
    this.#connection?.close();
    await finished;
    this.#reporter?.close();
    this.#transport?.close();
  }

  #prepareExit() {
    // Only news counts, so that a report that keeps failing does not keep the process alive.
    if (this.#cache?.isOutdated || this.#reporter?.hasNews) void this.#finishWork();
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    void this.#leave();
    // Another listener of `beforeExit` can give the process more work.
    after(REJOIN_DELAY, () => this.#connection?.rejoin());
  }

  async #leave() {
    if (this.#connection) await within(LEAVING_TIMEOUT, this.#connection.leave(), closed).catch(() => {});
  }

  async #finishWork() {
    await Promise.allSettled([this.#reporter?.flush(LAST_REPORT_TIMEOUT, { isLast: true }), this.#cache?.save()]);
  }
}

module.exports = { Client, LAST_REPORT_TIMEOUT };
