"use strict";

const { BACKOFF_MAX, BACKOFF_MIN, jittered } = require("./backoff");
const { Candidate } = require("./candidate");
const { isSameRegion } = require("./topology");
const { NODES_MAX } = require("./urls");

/** @typedef {{ type: "dial" | "probe", url: string } | { type: "wait", until: number }} Action */

const DIALS_MAX = 4;
const RACE_DELAY = 250;
/** A node that takes over thousands of clients answers late, and a race would add their handshakes. */
const STANDBY_RACE_DELAY = 3000;
const QUIET_AFTER_FAILOVER = [5000, 20_000];
const PROBE_INTERVAL = 1000;
const PROBE_INTERVAL_MAX = 4000;
const TOPOLOGY_INTERVAL = 30_000;
const REMEASURE_INTERVAL = 300_000;

/**
 * Decides which node to connect to, and when. Performs no I/O and reads no clock.
 *
 * After each input, the caller asks `next` until the answer is `wait`. A dial opens a stream, and a probe times a
 * request for the topology. Without a stream, dials race, and the first that answers wins. Outside its home region,
 * the client looks for a healthy node there, or else for one that is clearly nearer.
 */
class ConnectionPlan {
  /** @type {Candidate | undefined} The node whose stream the client reads. */
  current;
  /** Whether that node has lost its cluster, so that any other is better. */
  isCutOff = false;
  /** The time before which the client avoids handshakes, after a failover on its standby. */
  quietUntil = -Infinity;

  /** @type {Map<string, Candidate>} In the configured order. */
  #candidates;
  #home;
  #homeStableFor;
  #random;
  #connectedAt = 0;
  /** @type {Map<Candidate, number>} The dials in flight, with their start. */
  #dials = new Map();
  /** @type {Set<Candidate>} The nodes that were slow to fail in this race. */
  #stragglers = new Set();
  #nextDial = -Infinity;
  #isProbing = false;

  /**
   * @param {{ urls: string[], region: string, homeStableFor: number }} settings
   * @param {() => number} random
   */
  constructor({ urls, region, homeStableFor }, random = Math.random) {
    this.#candidates = new Map(urls.map((url) => [url, new Candidate(url, true)]));
    this.#home = region;
    this.#homeStableFor = homeStableFor;
    this.#random = random;
  }

  /** The addresses of all known nodes, best first. */
  get preference() {
    return this.#ranked().map(({ url }) => url);
  }

  /** The address of the node to keep a standby to. */
  get nextChoice() {
    const { current } = this;
    const others = this.#ranked().filter((one) => one !== current && (one.id === undefined || one.id !== current?.id));
    const healthy = others.filter(({ health }) => health === "healthy");
    return (healthy.find(({ healthySince }) => healthySince !== undefined) ?? healthy[0] ?? others[0])?.url;
  }

  /** Shortens the pauses after failures, because the application waits. */
  hurry() {
    for (const candidate of this.#candidates.values()) candidate.notBefore = candidate.earliest;
  }

  /** @param {string} url Its stream has ended through no fault of the node. */
  abandoned(url) {
    if (url === this.current?.url) this.current = undefined;
    this.#dials.delete(this.#get(url));
  }

  /** @param {string[]} urls Nodes that an earlier client has discovered. The next topology replaces them. */
  recall(urls) {
    for (const url of urls) {
      if (this.#candidates.has(url) || this.#candidates.size >= NODES_MAX) continue;
      this.#candidates.set(url, new Candidate(url, false));
    }
  }

  /**
   * A dial was answered. The caller closes all other streams.
   *
   * @param {string} url @param {number} now
   */
  connected(url, now) {
    this.current = this.#get(url);
    this.current.lastProbe = -Infinity;
    this.isCutOff = false;
    this.#connectedAt = now;
    this.#dials.clear();
    this.#stragglers.clear();
    this.#nextDial = now;
  }

  /**
   * A dial has failed, or the current stream has ended.
   *
   * @param {string} url @param {number} now @param {number} retryAfter The wait that the node has asked for.
   */
  failed(url, now, retryAfter = 0) {
    const candidate = this.#get(url);
    if (candidate === this.current) {
      if (now - this.#connectedAt >= BACKOFF_MAX) candidate.failures = 0;
      this.current = undefined;
    }
    candidate.failed(now, this.#random, retryAfter);
    // Node.js cannot exit while a socket connects, so races with unreachable nodes must not overlap for ever.
    if (now - (this.#dials.get(candidate) ?? now) > RACE_DELAY) this.#stragglers.add(candidate);
    this.#dials.delete(candidate);
    const isRaceOver = this.#dials.size === 0 && this.#stragglers.size > 0;
    if (isRaceOver) this.#stragglers.clear();
    this.#nextDial = isRaceOver ? now + BACKOFF_MIN : now;
  }

  /** @param {string} url @param {number | undefined} roundTrip Missing if the probe failed. @param {number} now */
  probed(url, roundTrip, now) {
    this.#isProbing = false;
    const candidate = this.#candidates.get(url);
    if (!candidate) return;
    candidate.failedProbes = roundTrip === undefined ? candidate.failedProbes + 1 : 0;
    if (roundTrip === undefined) return candidate.suspect();
    candidate.distance.add(roundTrip);
    candidate.healthySince ??= now;
  }

  /** @param {string} url @param {{ id?: number, region?: string }} node */
  identified(url, { id, region }) {
    const candidate = this.#candidates.get(url);
    if (candidate && id !== undefined) Object.assign(candidate, { id, region });
  }

  /**
   * A node that is known by a configured address keeps it: that one works from here, and the advertised one may not.
   *
   * @param {import("./topology").Topology} topology
   */
  learned({ source, home, nodes }) {
    // A relay lists an older sample of the relays, which can lack itself. Removing it would lose its probation.
    if (this.#candidates.get(source)?.isRelay && source !== this.current?.url) return;
    this.#home = home;
    const listed = new Set();
    for (const { id, region, url, health, isRelay, estimate } of nodes.slice(0, NODES_MAX)) {
      const candidates = [...this.#candidates.values()];
      let known = candidates.filter((one) => one.url === url || (one.isConfigured && one.id === id));
      if (known.length === 0 && url !== undefined && this.#candidates.size < NODES_MAX) {
        known = [new Candidate(url, false)];
        this.#candidates.set(url, known[0]);
      }
      for (const candidate of known) {
        listed.add(Object.assign(candidate, { id, region, health, isRelay, estimate }));
        if (health === "unreachable" && candidate.healthySince === -Infinity) candidate.suspect();
      }
    }
    for (const candidate of this.#candidates.values()) {
      const isInUse = candidate === this.current || this.#dials.has(candidate);
      if (!candidate.isConfigured && !listed.has(candidate) && !isInUse) this.#candidates.delete(candidate.url);
    }
  }

  /** @type {(now: number, standby?: string) => Action} `standby` is the address of an idle connection. */
  next(now, standby = "") {
    const { current } = this;
    const ready = !current || this.isCutOff ? this.#candidates.get(standby) : undefined;
    if (ready && ready !== current && !this.#dials.has(ready)) {
      this.quietUntil = now + jittered(QUIET_AFTER_FAILOVER, this.#random);
      return this.#dial(ready, now, STANDBY_RACE_DELAY);
    }
    if (current && !this.isCutOff && now < this.quietUntil) return wait(this.quietUntil);
    if (current && !this.isCutOff && this.#dials.size === 0) {
      const better = this.#betterThan(current, now);
      if (better) return this.#dial(better, now);
    }
    const race = !current || this.isCutOff ? this.#race(now) : wait(Infinity);
    if (race.type !== "wait" || !current) return race;
    const probe = this.#probe(current, now);
    return probe.type === "wait" ? wait(Math.min(race.until, probe.until)) : probe;
  }

  /** @type {(now: number) => Action} */
  #race(now) {
    if (this.#dials.size >= DIALS_MAX) return wait(Infinity);
    const idle = this.#ranked().filter((one) =>
      one !== this.current && !this.#dials.has(one) && !this.#stragglers.has(one));
    const best = now >= this.#nextDial && idle.find(({ notBefore }) => notBefore <= now);
    if (best) return this.#dial(best, now);
    return wait(Math.max(this.#nextDial, Math.min(...idle.map(({ notBefore }) => notBefore))));
  }

  /** @type {(candidate: Candidate, now: number, lead?: number) => Action} */
  #dial(candidate, now, lead = RACE_DELAY) {
    this.#dials.set(candidate, now);
    this.#nextDial = now + lead;
    return { type: "dial", url: candidate.url };
  }

  /** @param {Candidate} current @param {number} now */
  #betterThan(current, now) {
    if (this.#isHome(current)) return undefined;
    const others = this.#alternativesTo(current);
    const stable = others.filter((one) => one.isStable(now, this.#homeStableFor));
    const home = stable.find((one) => this.#isHome(one));
    // One move is better than one for each node that is measured.
    const isMeasuring = this.#isProbing || others.some(({ lastProbe, health, distance }) =>
      (lastProbe === -Infinity && health === "healthy")
      || (distance.isBeingConfirmed && distance.mayBeNearerThan(current.distance)));
    return home ?? (isMeasuring ? undefined : stable.find(({ distance }) => distance.isNearerThan(current.distance)));
  }

  /** @type {(current: Candidate, now: number) => Action} */
  #probe(current, now) {
    if (this.#isProbing) return wait(Infinity);
    let until = Infinity;
    const candidates = [current, ...this.#alternativesTo(current)];
    for (const candidate of candidates.sort((one, other) => compareRanks([one.lastProbe], [other.lastProbe]))) {
      const pause = this.#pauseOf(candidate, current);
      if (pause === Infinity) continue;
      const due = Math.max(candidate.lastProbe + pause * candidate.jitter, candidate.notBefore);
      until = Math.min(until, due);
      if (due > now) continue;
      candidate.lastProbe = now;
      candidate.jitter = 1 + this.#random() / 2;
      this.#isProbing = true;
      return { type: "probe", url: candidate.url };
    }
    return wait(until);
  }

  /**
   * Returns the time between two probes of a node. There are few, except to confirm a move.
   *
   * @param {Candidate} candidate @param {Candidate} current
   */
  #pauseOf(candidate, current) {
    const { distance } = candidate;
    const isRival = (/** @type {Candidate} */ one) => one.distance.mayBeNearerThan(current.distance);
    if (this.#isHome(current)) return candidate === current ? TOPOLOGY_INTERVAL : Infinity;
    if (candidate === current) {
      const isChallenged = distance.isBeingConfirmed && this.#alternativesTo(current).some(isRival);
      return isChallenged ? PROBE_INTERVAL / 4 : TOPOLOGY_INTERVAL;
    }
    const interval = Math.min(PROBE_INTERVAL * 2 ** candidate.failedProbes, PROBE_INTERVAL_MAX);
    // A configured address may be at home, as long as its node has not answered.
    if (this.#isHome(candidate) || (this.#home !== "" && candidate.id === undefined)) return interval;
    if (!current.distance.exceeds(0) || (candidate.health !== "healthy" && !distance.isKnown)) return Infinity;
    if (isRival(candidate)) return distance.isBeingConfirmed ? PROBE_INTERVAL / 4 : interval;
    return distance.isKnown ? REMEASURE_INTERVAL : TOPOLOGY_INTERVAL;
  }

  /** @param {Candidate} current */
  #alternativesTo(current) {
    return this.#ranked().filter((one) => one !== current && one.health !== "lagging");
  }

  #ranked() {
    const rank = (/** @type {Candidate} */ one) => [
      Number(one.health === "lagging"),
      Number(!this.#isHome(one)),
      Number(one.health === "unreachable"),
      one.distance.isKnown ? one.distance.shortest : one.estimate,
    ];
    return [...this.#candidates.values()].sort((one, other) => compareRanks(rank(one), rank(other)));
  }

  /** @param {Candidate} candidate */
  #isHome({ region }) {
    return isSameRegion(region, this.#home);
  }

  /** @param {string} url */
  #get(url) {
    return /** @type {Candidate} */ (this.#candidates.get(url));
  }
}

/** @type {(until: number) => Action} */
function wait(until) {
  return { type: "wait", until };
}

/** @param {number[]} one @param {number[]} other */
function compareRanks(one, other) {
  const index = one.findIndex((value, index) => value !== other[index]);
  return index < 0 ? 0 : one[index] - other[index];
}

module.exports = { ConnectionPlan };
