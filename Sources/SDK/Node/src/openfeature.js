"use strict";

const { Client, LAST_REPORT_TIMEOUT } = require("./client");
const { TokenRefused } = require("./connection/protocol");
const { messageOf } = require("./errors");
const { Flags } = require("./flags");
const { Notifier } = require("./notifier");
const { Store } = require("./store");

/** @typedef {import("../types").Context} Context */
/** @typedef {import("../types").Events} Events */
/** @typedef {(details?: any) => unknown} Handler */

const FATAL = "PROVIDER_FATAL";

/** OpenFeature's event emitter, so that this module needs no dependency. */
class ProviderEvents {
  /** @type {Map<string, Handler[]>} */
  #handlers = new Map();

  /** @param {string} type @param {object} [details] */
  emit(type, details) {
    for (const handler of this.getHandlers(type)) handler(details);
  }

  /** @param {string} type @param {Handler} handler */
  addHandler(type, handler) {
    this.#handlers.set(type, [...this.getHandlers(type), handler]);
  }

  /** @param {string} type @param {Handler} handler */
  removeHandler(type, handler) {
    this.#handlers.set(type, this.getHandlers(type).filter((other) => other !== handler));
  }

  /** @param {string} [type] */
  removeAllHandlers(type) {
    if (type) this.#handlers.delete(type);
    else this.#handlers.clear();
  }

  /** @param {string} type */
  getHandlers(type) {
    return this.#handlers.get(type) ?? [];
  }

  setLogger() {
    return this;
  }
}

/** `types/openfeature.d.ts` documents this class. */
class BanderaProvider {
  metadata = { name: "Bandera" };
  /** @type {"server"} */
  runsOn = "server";
  events = new ProviderEvents();
  /** @type {import("../types").Evaluator} */
  #flags;
  /** @type {import("../types").Flags | undefined} Set from `initialize` to `onClose`. */
  #client;
  #source;
  #timeout;
  #isFatal = false;

  /** @type {{ [Name in keyof Events]: import("../types").Listener<Name> }} */
  #listeners = {
    ready: () => this.events.emit("PROVIDER_READY", {}),
    changed: ({ flags }) => this.events.emit("PROVIDER_CONFIGURATION_CHANGED", { flagsChanged: [...flags] }),
    stale: () => this.events.emit("PROVIDER_STALE", {}),
    error: (error) => {
      // In OpenFeature, an error is a status that lasts until `ready`. A client with flags is ready or stale.
      if (this.#flags.state !== "not_ready") return;
      this.#isFatal ||= error instanceof TokenRefused;
      this.events.emit("PROVIDER_ERROR", { message: error.message, ...(this.#isFatal && { errorCode: FATAL }) });
    },
  };

  /** @param {import("../types").Flags | import("../types").Options} source @param {{ timeout?: number }} options */
  constructor(source = {}, { timeout } = {}) {
    this.#source = source;
    this.#flags = "waitUntilReady" in source ? source : new Flags(new Store(new Notifier(console), Date));
    this.#timeout = timeout;
  }

  async initialize() {
    const source = this.#source;
    const client = (this.#client ??= "waitUntilReady" in source ? source : Client.fromEnvironment(source));
    this.#flags = client;
    try {
      await client.waitUntilReady(this.#timeout);
    } catch (error) {
      this.#isFatal = error instanceof TokenRefused;
      throw this.#isFatal ? Object.assign(new Error(messageOf(error), { cause: error }), { code: FATAL }) : error;
    } finally {
      if (client === this.#client) this.#listen("on");
    }
    // OpenFeature sets the status READY when this method returns, so STALE must come later.
    setImmediate(() => {
      if (client === this.#client && client.state !== "live") this.events.emit("PROVIDER_STALE", {});
    });
  }

  async onClose() {
    const client = this.#client;
    this.#listen("off");
    this.#client = undefined;
    if ("waitUntilReady" in this.#source) await this.#source.flush(LAST_REPORT_TIMEOUT).catch(() => {});
    else await client?.close();
  }

  /** @param {string} key @param {boolean} defaultValue @param {Context} [context] */
  async resolveBooleanEvaluation(key, defaultValue, context) {
    return toResolution(this.#flags.booleanDetails(key, defaultValue, context));
  }

  /** @param {string} key @param {string} defaultValue @param {Context} [context] */
  async resolveStringEvaluation(key, defaultValue, context) {
    return toResolution(this.#flags.stringDetails(key, defaultValue, context));
  }

  /** @param {string} key @param {number} defaultValue @param {Context} [context] */
  async resolveNumberEvaluation(key, defaultValue, context) {
    return toResolution(this.#flags.numberDetails(key, defaultValue, context));
  }

  /** @template T @param {string} key @param {T} defaultValue @param {Context} [context] */
  async resolveObjectEvaluation(key, defaultValue, context) {
    return toResolution(this.#flags.objectDetails(key, defaultValue, context));
  }

  /** @param {string} event @param {Context} [context] @param {Record<string, any>} [details] */
  track(event, context, details) {
    const { flag, value, variant, metadata, ...custom } = details ?? {};
    const merged = Object.keys(custom).length > 0 ? { ...custom, ...metadata } : metadata;
    this.#flags.track(event, context, { flag, value, variant, metadata: merged });
  }

  /** @param {"on" | "off"} method */
  #listen(method) {
    for (const [name, listener] of Object.entries(this.#listeners)) {
      this.#client?.[method](/** @type {keyof Events} */ (name), /** @type {Handler} */ (listener));
    }
  }
}

/**
 * @template T
 * @param {import("../types").Details<T>} details
 * @returns {import("../types/openfeature").Resolution<T>}
 */
function toResolution({ value, variant, reason, errorCode, errorMessage, flagMetadata }) {
  return { value, variant, reason, errorCode, errorMessage, flagMetadata };
}

module.exports = { BanderaProvider };
