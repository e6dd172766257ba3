"use strict";

const { Stopwatch } = require("../clock");
const { BanderaError } = require("../errors");
const { Acknowledger } = require("../stream/acknowledger");
const { UnusableEdit } = require("../stream/receiver");
const { Abandoned, SILENCE_MAX, Stream } = require("../stream/stream");
const { after } = require("../timers");
const { ConnectionPlan } = require("./plan");
const { Busy, toBanderaError } = require("./protocol");
const { Standby } = require("./standby");
const { parseTopology } = require("./topology");
const { CutOff, Trouble } = require("./trouble");

/** @typedef {import("../stream/receiver").Message} Message */
/**
 * @typedef {object} Link The current stream.
 * @property {Stream} stream
 * @property {boolean} hasUpdate
 * @property {boolean} isMove Whether it has replaced a live one.
 * @property {Record<string, any>} [hello]
 * @property {Acknowledger} [acknowledger]
 */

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
  #standby;
  #trouble = new Trouble();
  /** @type {Set<Stream>} The current stream, and those that have not answered yet. */
  #streams = new Set();
  /** @type {Link | undefined} */
  #link;
  /** @type {NodeJS.Timeout | undefined} */
  #planTimer;
  /** @type {NodeJS.Timeout | undefined} Only tells listeners in time: the age decides the state. */
  #staleTimer;
  /** The age of the flags. Those of the last-known-good file count from the start. */
  #confirmed = new Stopwatch();
  /** Whether the previous stream has ended before an urgent change was acknowledged. */
  #isAwaited = false;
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
    this.#standby = new Standby(transport, () => this.#plan.nextChoice);
    store.source = this;
    this.assess();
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

  /** Whether routine requests should wait, because the node is taking over the clients of another. */
  get isQuiet() {
    return performance.now() < this.#plan.quietUntil;
  }

  /** Sets the state from the age of the flags, and returns whether a live stream is open. */
  assess() {
    const store = this.#store;
    if (this.#link?.stream.check() && this.#isLive) {
      store.setState("live");
      return true;
    }
    if (store.lastState === "stale" || !(store.hasFlags || this.#link?.hasUpdate)) return false;
    // A short `staleAfter` must not end between the first two events of a move.
    const limit = Math.max(this.#settings.staleAfter, this.#link?.isMove && !this.#link.hasUpdate ? SILENCE_MAX : 0);
    const left = store.hasFlags && !this.#trouble.isLockedOut ? limit - this.#confirmed.elapsed : 0;
    if (left > 0) {
      this.#staleTimer ??= after(left, () => {
        this.#staleTimer = undefined;
        this.assess();
      });
    } else {
      const { causes } = this.#trouble;
      store.notifier.warn(`the flags may be out of date${causes && `: ${causes}`}`);
      store.setState("stale");
    }
    return false;
  }

  /** Connects now, unless a live stream is open. */
  hurry() {
    this.#endQuiet();
    if (this.assess()) return;
    this.#trouble.retry(this.#plan.current?.url);
    this.#plan.hurry();
    this.#advance();
  }

  askForRevision() {
    this.#link?.acknowledger?.want(this.#store.wanted);
  }

  /** Tells the cluster that rollbacks need not wait for this client. Never rejects. */
  async leave() {
    await this.#link?.acknowledger?.leave();
  }

  /** Replaces the stream, which makes a client that has left a subscriber again. */
  rejoin() {
    this.#link?.stream.abandon();
  }

  /** Ends all updates. The stream stays open for `leave`. */
  stop() {
    this.#isClosed = true;
    clearTimeout(this.#planTimer);
    clearTimeout(this.#staleTimer);
    this.#standby.stop();
  }

  close() {
    this.stop();
    this.#closeStreams();
  }

  #advance() {
    clearTimeout(this.#planTimer);
    while (!this.#isClosed) {
      const now = performance.now();
      const action = this.#plan.next(now, this.#standby.url);
      if (action.type === "wait") {
        this.#planTimer = after(action.until - now, () => this.#advance());
        return;
      }
      void (action.type === "dial" ? this.#dial(action.url) : this.#probe(action.url));
    }
  }

  /** @param {string} url */
  async #dial(url) {
    const stream = new Stream(url, this.#standby.take(url));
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
    if (!this.#streams.delete(stream) || this.#isClosed) return;
    const wasLive = this.#isLive;
    const wasCurrent = stream === this.#link?.stream;
    if (wasCurrent) this.#unlink();
    if (failure instanceof Abandoned) {
      // The other connections of a process that was frozen may be dead too.
      this.#standby.stop();
      this.#transport.closeIdleConnections();
      this.#plan.abandoned(url);
    } else {
      this.#plan.failed(url, performance.now(), failure instanceof Busy ? failure.retryAfter : 0);
      // Streams end when nodes restart, and a move that fails loses nothing.
      if (!wasLive || (wasCurrent && failure)) this.#complain(url, failure ?? ended());
    }
    this.assess();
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
    if (this.#isClosed) return;
    const wasLive = this.#isLive && this.#link?.stream === stream;
    const link = this.#link?.stream === stream ? this.#link : this.#adopt(stream, message);
    if (message.type === "update") this.#publish(link, message);
    else this.#hear(link, message);
    if (this.#isLive) this.#confirmed = stream.heard;
    if (this.#isLive && !wasLive) {
      this.#standby.start(Math.max(this.#plan.quietUntil - performance.now(), 0));
      this.#store.setTrouble((this.#trouble = new Trouble()));
    }
    this.assess();
  }

  /**
   * Makes a stream the current one at its first message, and only then closes the previous one.
   *
   * @param {Stream} stream @param {Message} message
   */
  #adopt(stream, message) {
    if (this.#link && message.type !== "update" && message.data.stale) throw new CutOff();
    const isMove = this.#isLive;
    this.#closeStreams(stream);
    this.#standby.stop();
    this.#plan.connected(stream.url, performance.now());
    if (this.#isAwaited) this.#plan.quietUntil = -Infinity;
    queueMicrotask(() => this.#advance());
    return (this.#link = /** @type {Link} */ ({ stream, hasUpdate: false, isMove }));
  }

  /** @param {Link} link @param {import("../stream/receiver").Status} status */
  #hear(link, { type, data }) {
    const { stream } = link;
    if (type === "hello") {
      this.#plan.identified(stream.url, { id: data.node, region: data.region });
      link.hello = data;
      link.acknowledger ??= new Acknowledger((acknowledgement, followsFailure) => {
        // A load balancer may choose another node for a new connection.
        if (followsFailure) this.#transport.closeIdleConnections();
        const body = JSON.stringify({ stream: data.stream, ...acknowledgement });
        return this.#transport.post(stream.url, "acknowledgements", body, stream.token);
      });
      link.acknowledger.postpone(this.#plan.quietUntil);
      this.askForRevision();
    }
    this.#clock.correct(data.time_ms, type === "hello");
    if (link.hello?.expires_ms) this.#warnOfExpiry(link.hello.expires_ms);
    if (this.#plan.isCutOff === (data.stale === true)) return;
    this.#plan.isCutOff = data.stale === true;
    if (this.#plan.isCutOff) this.#complain(stream.url, new CutOff());
    this.#advance();
  }

  /** @param {Link} link @param {import("../stream/receiver").Update} update */
  #publish(link, update) {
    const store = this.#store;
    const { id, revision, snapshot, changes } = update;
    if (snapshot && this.#plan.isCutOff && store.hasFlags) throw new CutOff();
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
    if (snapshot || changes.length > 0) this.#endQuiet();
  }

  #endQuiet() {
    if (!this.isQuiet) return;
    this.#link?.acknowledger?.postpone(-Infinity);
    this.#plan.quietUntil = -Infinity;
    this.#advance();
  }

  get #isLive() {
    return this.#link?.hasUpdate === true && !this.#plan.isCutOff;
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
    if (this.#link?.hasUpdate) this.#isAwaited = this.#link.acknowledger?.isAwaited === true;
    if (this.#link && this.#isLive) this.#confirmed = this.#link.stream.heard;
    this.#link?.acknowledger?.close();
    this.#link = undefined;
  }
}

function ended() {
  return new BanderaError("unavailable", "the stream has ended");
}

module.exports = { Connection };
