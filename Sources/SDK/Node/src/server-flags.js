"use strict";

const { AsyncLocalStorage } = require("./builtins").asyncHooks;
const { Flags, TIMEOUT } = require("./flags");
const { createMiddleware } = require("./middleware");

/** The flags of a long-running Node.js process, with waits and a middleware. */
class ServerFlags extends Flags {
  #requests;
  #store;
  #recorder;

  /**
   * @param {import("./store").Store} store
   * @param {import("./flags").Recorder | undefined} recorder
   * @param {import("../types").Context | undefined} defaultContext
   */
  constructor(store, recorder, defaultContext) {
    /** @type {import("./flags").Requests} */
    const requests = { scopes: undefined };
    super(store, recorder, defaultContext, requests);
    this.#requests = requests;
    this.#store = store;
    this.#recorder = recorder;
  }

  waitUntilReady(timeout = TIMEOUT) {
    return this.#store.waitUntilReady(timeout);
  }

  /** @param {number} revision */
  waitForRevision(revision, timeout = TIMEOUT) {
    return this.#store.waitForRevision(revision, timeout);
  }

  /** @type {import("../types").Flags["middleware"]} */
  middleware(contextOf, options = {}) {
    const scopes = (this.#requests.scopes ??= new AsyncLocalStorage());
    return createMiddleware({ scopes, recorder: this.#recorder, notifier: this.#store.notifier }, contextOf, options);
  }
}

module.exports = { ServerFlags };
