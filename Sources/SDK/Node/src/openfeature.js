"use strict";

/** @typedef {import("../types").Context} Context */
/** @typedef {import("../types").Events} Events */
/** @typedef {(details?: any) => unknown} Handler */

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
  #client;
  #timeout;

  /** @type {{ [Name in keyof Events]: import("../types").Listener<Name> }} */
  #listeners = {
    ready: () => this.events.emit("PROVIDER_READY", {}),
    changed: ({ flags }) => this.events.emit("PROVIDER_CONFIGURATION_CHANGED", { flagsChanged: [...flags] }),
    stale: () => this.events.emit("PROVIDER_STALE", {}),
    error: ({ message }) => {
      // In OpenFeature, an error is a status that lasts until `ready`. A client with flags is ready or stale.
      if (this.#client.state === "not_ready") this.events.emit("PROVIDER_ERROR", { message });
    },
  };

  /** @param {import("../types").Flags} client @param {{ timeout?: number }} options */
  constructor(client, { timeout } = {}) {
    this.#client = client;
    this.#timeout = timeout;
  }

  async initialize() {
    try {
      await this.#client.waitUntilReady(this.#timeout);
    } finally {
      this.#listen("on");
    }
    // OpenFeature sets the status READY when this method returns, so STALE must come later.
    setImmediate(() => {
      if (this.#client.state !== "live") this.events.emit("PROVIDER_STALE", {});
    });
  }

  async onClose() {
    this.#listen("off");
    await this.#client.flush(1000).catch(() => {});
  }

  /** @param {string} key @param {boolean} defaultValue @param {Context} [context] */
  async resolveBooleanEvaluation(key, defaultValue, context) {
    return toResolution(this.#client.booleanDetails(key, defaultValue, context));
  }

  /** @param {string} key @param {string} defaultValue @param {Context} [context] */
  async resolveStringEvaluation(key, defaultValue, context) {
    return toResolution(this.#client.stringDetails(key, defaultValue, context));
  }

  /** @param {string} key @param {number} defaultValue @param {Context} [context] */
  async resolveNumberEvaluation(key, defaultValue, context) {
    return toResolution(this.#client.numberDetails(key, defaultValue, context));
  }

  /** @template T @param {string} key @param {T} defaultValue @param {Context} [context] */
  async resolveObjectEvaluation(key, defaultValue, context) {
    return toResolution(this.#client.objectDetails(key, defaultValue, context));
  }

  /** @param {string} event @param {Context} [context] @param {Record<string, unknown>} [details] */
  track(event, context, details) {
    this.#client.track(event, context, details);
  }

  /** @param {"on" | "off"} method */
  #listen(method) {
    for (const [name, listener] of Object.entries(this.#listeners)) {
      this.#client[method](/** @type {keyof Events} */ (name), /** @type {Handler} */ (listener));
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
