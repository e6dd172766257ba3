// A provider for OpenFeature's web SDK (Apache-2.0).

import { createClient, isSameUser, resolve } from "./bandera.js";

/** @typedef {import("./bandera.js").Context} Context */

const EVENTS = { ready: "PROVIDER_READY", stale: "PROVIDER_STALE", error: "PROVIDER_ERROR" };

/** OpenFeature's event emitter, so that this module needs no dependency. */
class Emitter {
  constructor() {
    /** @type {Map<string, Function[]>} */
    this.handlers = new Map();
  }

  /** @param {string} type */
  getHandlers(type) {
    return this.handlers.get(type) ?? [];
  }

  /** @param {string} type @param {Function} handler */
  addHandler(type, handler) {
    this.handlers.set(type, [...this.getHandlers(type), handler]);
  }

  /** @param {string} type @param {Function} handler */
  removeHandler(type, handler) {
    this.handlers.set(type, this.getHandlers(type).filter((other) => other !== handler));
  }

  /** @param {string} [type] */
  removeAllHandlers(type) {
    if (type) this.handlers.delete(type);
    else this.handlers.clear();
  }

  /** @param {string} type @param {object} details */
  emit(type, details) {
    for (const handler of this.getHandlers(type)) handler(details);
  }

  setLogger() {
    return this;
  }
}

export class BanderaProvider {
  /** @param {import("./openfeature.js").ProviderOptions} options */
  constructor({ sign, bootstrap, ...options }) {
    this.metadata = { name: "Bandera" };
    this.runsOn = "client";
    this.events = new Emitter();
    this.client = createClient({ ...options, bootstrap, start: false });
    this.sign = sign;
    this.bootstrap = bootstrap;
    /** The number of the latest context change. */
    this.turn = 0;
    this.latest = Promise.resolve();
    /** Whether the client has the values of OpenFeature's user. */
    this.identified = false;
    /** @type {Context | undefined} The context of the client. */
    this.context = undefined;
    /** @type {string | undefined} The status that OpenFeature has; none during a context change. */
    this.announced = undefined;
    this.client.subscribe((_, flagsChanged) => {
      this.announce();
      if (this.announced && flagsChanged.length) this.events.emit("PROVIDER_CONFIGURATION_CHANGED", { flagsChanged });
    });

    /** @param {string} key @param {unknown} fallback */
    const evaluate = (key, fallback) => {
      const { stale, ...details } = this.identified
        ? this.client.details(key, fallback)
        : resolve({ status: "loading", flags: new Map() }, key, fallback);
      return stale && !details.errorCode ? { ...details, reason: "STALE" } : details;
    };
    this.resolveBooleanEvaluation = evaluate;
    this.resolveStringEvaluation = evaluate;
    this.resolveNumberEvaluation = evaluate;
    this.resolveObjectEvaluation = evaluate;
  }

  /** Emits the client's status if it has changed. */
  announce() {
    const { status, error } = this.client.state;
    if (!this.announced || status === this.announced || status === "loading") return;
    this.announced = status;
    this.events.emit(EVENTS[status], { message: error });
  }

  /** @param {Context} context */
  initialize(context = {}) {
    return (this.latest = this.load(context));
  }

  /** If the context changes again meanwhile, the result is that of the later change.
   * @param {Context} context @returns {Promise<void>} */
  async load(context) {
    const { client, bootstrap } = this;
    const turn = ++this.turn;
    this.bootstrap = this.announced = undefined;
    this.identified = this.identified && isSameUser(this.context, context);
    const signature = this.sign && (await this.sign(context));
    if (turn !== this.turn) return this.latest;
    client.identify(context, { signature, bootstrap });
    client.start();
    this.identified = true;
    this.context = { ...context };
    const status = await client.ready();
    if (turn !== this.turn) return this.latest;
    if (status === "error" || (status !== "ready" && !client.state.flags.size)) {
      this.announced = status;
      throw new Error(`Bandera cannot load flags: ${client.state.error}`);
    }
    // OpenFeature sets READY when this function returns. STALE must follow that.
    this.announced = "ready";
    setTimeout(() => this.announce());
  }

  /** @param {Context} _previous @param {Context} context */
  onContextChange(_previous, context) {
    return this.initialize(context);
  }

  onClose() {
    this.turn++;
    this.latest = Promise.resolve();
    this.announced = undefined;
    return this.client.close();
  }

  /** @param {import("./bandera.js").UsageEvent} name @param {Context} _context
   * @param {{flag?: string, value?: number, metadata?: object}} details */
  track(name, _context, { flag, value, metadata } = {}) {
    if (!this.identified) return;
    if (flag) this.client.track(name, flag, value, metadata);
    else this.client.trackMetric(name, value, metadata);
  }
}
