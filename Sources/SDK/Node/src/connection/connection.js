"use strict";

const { BanderaError } = require("../errors");
const { Acknowledger } = require("../stream/acknowledger");
const { UnusableEdit } = require("../stream/receiver");
const { Stream } = require("../stream/stream");
const { after } = require("../timers");
const { ConnectionPlan } = require("./plan");
const { parseTopology } = require("./topology");
const { Busy, toBanderaError } = require("./transport");
const { Trouble } = require("./trouble");

/** @typedef {import("../stream/receiver").Message} Message */
/** @typedef {{ stream: Stream, hasUpdate: boolean, hello?: Record<string, any>, acknowledger?: Acknowledger }} Link */

const DAY = 86_400_000;
const EXPIRY_NOTICE = 14 * DAY;
const DEFINITIONS_MAX = 250_000;

/** Keeps a store current: carries out the connection plan, and publishes the updates of the stream that it chose. */
class Connection {
  #settings;
  #transport;
  #store;
  #clock;
  #cache;
  #plan;
  #trouble = new Trouble();
  /** @type {Set<Stream>} The current stream, and those that have not answered yet. */
  #streams = new Set();
  /** @type {Link | undefined} */
  #link;
  /** @type {NodeJS.Timeout | undefined} */
  #planTimer;
  /** @type {NodeJS.Timeout | undefined} Runs while no node confirms the flags. */
  #staleTimer;
  #expiryToldAt = -Infinity;
  /** Set from an unusable edit until the next snapshot. */
  #needsSnapshot = false;
  #isClosed = false;

  /**
   * @param {import("../settings").ClusterSettings} settings
   * @param {import("./transport").Transport} transport
   * @param {import("../store").Store} store
   * @param {import("../clock").ClusterClock} clock
   * @param {import("../files/cache-file").CacheFile} [cache]
   */
  constructor(settings, transport, store, clock, cache) {
    this.#settings = settings;
    this.#transport = transport;
    this.#store = store;
    this.#clock = clock;
    this.#cache = cache;
    this.#plan = new ConnectionPlan(settings);
    this.#plan.recall(cache?.nodes ?? []);
    this.#updateState();
    this.#advance();
  }

  /** @returns {import("../../types").ClusterNode | undefined} */
  get node() {
    const { current } = this.#plan;
    return current && !this.#isClosed ? { url: current.url, id: current.id, region: current.region } : undefined;
  }

  /** The addresses to send reports to, best first. */
  get urls() {
    const { current, isCutOff, preference } = this.#plan;
    return current && !isCutOff ? [...new Set([current.url, ...preference])] : preference;
  }

  close() {
    this.#isClosed = true;
    clearTimeout(this.#planTimer);
    clearTimeout(this.#staleTimer);
    this.#closeStreams();
  }

  #advance() {
    clearTimeout(this.#planTimer);
    while (!this.#isClosed) {
      const now = performance.now();
      const action = this.#plan.next(now);
      if (action.type === "wait") {
        this.#planTimer = after(action.until - now, () => this.#advance());
        return;
      }
      void (action.type === "dial" ? this.#dial(action.url) : this.#probe(action.url));
    }
  }

  /** @param {string} url */
  async #dial(url) {
    const stream = new Stream(url);
    this.#streams.add(stream);
    let failure;
    try {
      const base = this.#needsSnapshot ? undefined : this.#store.ruleset;
      await stream.read(this.#transport, base, (message) => this.#receive(stream, message));
    } catch (error) {
      this.#needsSnapshot ||= error instanceof UnusableEdit;
      failure = toBanderaError(error);
    }
    // A stream that the client has closed itself is no longer in the set.
    if (!this.#streams.delete(stream)) return;
    const wasLive = this.#isLive;
    const wasCurrent = stream === this.#link?.stream;
    if (wasCurrent) this.#unlink();
    this.#plan.failed(url, performance.now(), failure instanceof Busy ? failure.retryAfter : 0);
    // Streams end when nodes restart, and a move that fails loses nothing.
    if (!wasLive || (wasCurrent && failure)) this.#complain(url, failure ?? unavailable("the stream has ended"));
    this.#updateState();
    this.#advance();
  }

  /** @param {string} url */
  async #probe(url) {
    const isCurrent = url === this.#plan.current?.url;
    const stream = isCurrent ? this.#link?.hello?.stream : undefined;
    const answer = await this.#transport.topology(url, stream).catch(() => undefined);
    const topology = answer?.status === 200 ? parseTopology(answer.json, url, this.#settings) : undefined;
    // Behind a load balancer, another node than that of the stream may have answered.
    if (topology && !isCurrent) this.#plan.identified(url, { id: answer?.json.answered_by });
    if (topology) this.#plan.learned(topology);
    this.#cache?.remember(this.#plan.preference);
    this.#plan.probed(url, topology ? answer?.roundTrip : undefined, performance.now());
    this.#advance();
  }

  /** @param {Stream} stream @param {Message} message */
  #receive(stream, message) {
    const link = this.#link?.stream === stream ? this.#link : this.#adopt(stream, message);
    if (message.type === "update") this.#publish(link, message);
    else this.#hear(link, message);
    this.#updateState();
  }

  /**
   * Makes a stream the current one at its first message, and only then closes the previous one.
   *
   * @param {Stream} stream @param {Message} message
   */
  #adopt(stream, message) {
    if (this.#link && message.type !== "update" && message.data.stale) throw cutOff();
    this.#closeStreams(stream);
    this.#plan.connected(stream.url, performance.now());
    queueMicrotask(() => this.#advance());
    return (this.#link = /** @type {Link} */ ({ stream, hasUpdate: false }));
  }

  /** @param {Link} link @param {import("../stream/receiver").Status} status */
  #hear(link, { type, data }) {
    const { stream } = link;
    if (type === "hello") {
      this.#plan.identified(stream.url, { id: data.node, region: data.region });
      link.hello = data;
      link.acknowledger ??= new Acknowledger((acknowledgement) => {
        const body = JSON.stringify({ stream: data.stream, ...acknowledgement });
        return this.#transport.post(stream.url, "acknowledgements", body, stream.token);
      });
    }
    this.#clock.correct(data.time_ms, type === "hello");
    if (link.hello?.expires_ms) this.#warnOfExpiry(link.hello.expires_ms);
    if (this.#plan.isCutOff === (data.stale === true)) return;
    this.#plan.isCutOff = data.stale === true;
    if (this.#plan.isCutOff) this.#complain(stream.url, cutOff());
    this.#advance();
  }

  /** @param {Link} link @param {import("../stream/receiver").Update} update */
  #publish(link, update) {
    const store = this.#store;
    const { id, revision, snapshot, changes } = update;
    if (snapshot && this.#plan.isCutOff && store.hasFlags) throw cutOff();
    if (store.ruleset.flags.size + store.ruleset.segments.size > DEFINITIONS_MAX && !snapshot) {
      throw new BanderaError("protocolViolation", `there are more than ${DEFINITIONS_MAX} flags and segments`);
    }
    // After a move, the new stream repeats the changes that the old one delivered meanwhile.
    if (snapshot || revision >= store.ruleset.revision) {
      if (snapshot) store.replace(snapshot);
      else store.apply(changes, revision);
      store.ruleset.eventId = id;
      if (snapshot || changes.length > 0) this.#cache?.saveSoon();
    }
    if (snapshot) this.#needsSnapshot = false;
    link.hasUpdate = true;
    link.acknowledger?.applied(update);
  }

  get #isLive() {
    return this.#link?.hasUpdate === true && !this.#plan.isCutOff;
  }

  #updateState() {
    const store = this.#store;
    if (this.#isLive) {
      clearTimeout(this.#staleTimer);
      this.#staleTimer = undefined;
      if (store.causes) store.setTrouble((this.#trouble = new Trouble()));
      store.setState("live");
    } else if (store.hasFlags && store.state !== "stale") {
      this.#staleTimer ??= after(this.#settings.staleAfter, () => this.#becomeStale());
    } else if (this.#link?.hasUpdate && !store.hasFlags) {
      this.#becomeStale();
    }
  }

  #becomeStale() {
    const { notifier, causes } = this.#store;
    notifier.warn(`the flags may be out of date${causes && `: ${causes}`}`);
    this.#store.setState("stale");
  }

  /** @param {string} url @param {BanderaError} failure */
  #complain(url, failure) {
    const error = this.#trouble.failed(url, failure, this.#plan.preference);
    if (error) this.#store.notifier.fail(error);
    this.#store.setTrouble(this.#trouble);
  }

  /** @param {number} expiresAt */
  #warnOfExpiry(expiresAt) {
    const now = this.#clock.now();
    if (!(expiresAt - now <= EXPIRY_NOTICE) || now - this.#expiryToldAt < DAY) return;
    this.#expiryToldAt = now;
    const message = `the token expires at ${new Date(expiresAt).toJSON()}: give the program a new one`;
    this.#store.notifier.fail(new BanderaError("expiring", message));
  }

  /** @param {Stream} [survivor] */
  #closeStreams(survivor) {
    this.#unlink();
    for (const stream of this.#streams) {
      if (stream === survivor) continue;
      this.#streams.delete(stream);
      stream.close();
    }
  }

  #unlink() {
    this.#link?.acknowledger?.close();
    this.#link = undefined;
  }
}

/** @param {string} message */
function unavailable(message) {
  return new BanderaError("unavailable", message);
}

function cutOff() {
  return unavailable("the node is cut off from its cluster");
}

module.exports = { Connection };
