// Bandera's browser SDK (Apache-2.0). See bandera.d.ts.

/** @typedef {import("./bandera.js").Options} Options */
/** @typedef {import("./bandera.js").State} State */
/** @typedef {import("./bandera.js").Evaluation} Evaluation */
/** @typedef {import("./bandera.js").Update} Update */
/** @typedef {import("./bandera.js").Report<Session>} Report */
/** @typedef {ReturnType<typeof createSession>} Session */

const json = JSON.stringify;
/** @param {unknown} value */
export const serialize = (value) => json(value, (_, value) => {
  if (value instanceof Set) return [...value];
  if (value instanceof Map) value = Object.fromEntries(value);
  if (typeof value === "bigint") return Math.abs(Number(value)) < 2 ** 53 ? Number(value) : `${value}`;
  return value?.constructor === Object ? Object.fromEntries(Object.keys(value).sort().map((key) => [key, value[key]])) : value;
});
const frozen = (/** @type {unknown} */ value) => JSON.parse(json(value), (_, part) => Object.freeze(part));
const page = globalThis.document;
// Nodes send an event every 10 seconds.
const SILENCE = 25000;
const deadline = (/** @type {number} */ time) => /** @type {any} */ (AbortSignal).timeout(time);

/** FNV-1a, so that the context is not stored.
 * @param {string} text */
function nameOf(text) {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return `bandera:${hash}`;
}

/** @param {Options} options */
function createSession({ url, environment, token, context, signature, timeout = 3000 }) {
  const urls = [url].flat();
  const need = (/** @type {unknown} */ valid, /** @type {string} */ what) => {
    if (!valid) throw new TypeError(`Bandera needs ${what}`);
  };
  need(urls[0] && urls.every((url) => /^(https?:)?\//i.test(url)), "url (https://host)");
  need(/^[^/]+\/[^/]+$/.test(environment), "environment (organization/name)");
  need(token && /^[!-~]+\s*$/.test(token), "the secret of a token");
  if (page && !token.startsWith("bandera_client_sdk_")) console.warn("Bandera: only a client_sdk token may be public");
  const user = serialize({ context: context ?? {}, signature });
  return {
    urls, timeout, context: JSON.parse(user).context, name: nameOf(urls + environment + token + user), node: 0, id: "",
    user: nameOf(context?.targetingKey ? userOf(context) : serialize(context ?? {})),
    newest: { id: "", revision: 0 },
    /** @param {string} path @param {RequestInit} init @param {number} [node] */
    async post(path, init, body = {}, node) {
      const base = urls[(node ?? this.node) % urls.length].replace(/\/+$/, "");
      const response = await fetch(`${base}/api/v1/environments/${environment}/${path}`, {
        method: "POST",
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        body: json({ ...JSON.parse(user), ...body }),
        ...init,
      });
      const { ok, status } = response;
      if (ok) return response;
      const { detail = `HTTP ${status}` } = await response.json().catch(() => ({}));
      throw Object.assign(new Error(detail), { status, rejected: status < 405 || status === 413 });
    },
  };
}

/** @param {Session} session */
async function fetchOnce(session) {
  for (let left = session.urls.length; ; session.node++) {
    try {
      const response = await session.post("evaluation", { signal: deadline(session.timeout) });
      const { flags, revision } = await response.json();
      if (revision < session.newest.revision) throw new Error("the node is behind");
      return { flags: [...flags], revision };
    } catch (error) {
      if (!--left) throw error;
    }
  }
}

/** @param {Options["context"]} context */
function userOf(context) {
  const { targetingKey = context?.targetingKey, company = context?.company } = JSON.parse(serialize(context ?? {}));
  return serialize([targetingKey, company]);
}

/** @param {Options["context"]} one @param {Options["context"]} other */
export const isSameUser = (one, other) => !!one?.targetingKey && userOf(one) === userOf(other);

/** @param {Options} options */
export async function fetchFlags(options) {
  return { user: userOf(options.context), ...(await fetchOnce(createSession(options))) };
}

/** @param {Session} session @param {AbortSignal} signal @param {(update: Update) => void} publish */
async function read(session, signal, publish, patience = 1) {
  const request = new AbortController();
  const abort = () => request.abort(new Error("the node does not answer"));
  const flags = new Map();
  let timer = setTimeout(abort, session.timeout * patience);
  let rest = "";
  signal.addEventListener("abort", abort);
  try {
    const { body } = await session.post("events", { signal: request.signal });
    const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
    for (let chunk; !(chunk = await reader.read()).done; ) {
      const events = (rest + chunk.value).split("\n\n");
      rest = events.pop() ?? "";
      for (const event of events) {
        const [, id = "", data] = /^(?:id: (\S+)\n)?event: values\ndata: (.*)/s.exec(event) ?? [];
        if (!data) continue;
        const values = JSON.parse(data);
        if (values.snapshot) flags.clear();
        for (const flag of values.flags) flags.set(flag.key, flag);
        if (values.partial) continue;
        const [revision, epoch] = session.newest.id.split("-");
        if (epoch === id.split("-")[1] && values.revision < +revision) throw new Error("the node is behind");
        publish({ status: "ready", flags: [...flags.values()], id, revision: values.revision, node: session.node });
      }
      clearTimeout(timer);
      timer = setTimeout(abort, SILENCE);
    }
    throw new Error("the node closed the connection");
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", abort);
    abort();
  }
}

/** @param {Session} session @param {AbortSignal} signal @param {(update: Update) => void} publish */
async function follow(session, signal, publish) {
  for (let pause = 500; !signal.aborted; pause = Math.min(pause * 2, 15000)) {
    /** @type {any[]} */
    let errors = [];
    do {
      let since = Infinity;
      // The timeout grows with the pause, for slow networks.
      const error = await read(session, signal, (update) => {
        since = Math.min(since, Date.now());
        publish(update);
      }, Math.min(pause / 500, 8)).catch((error) => error);
      if (signal.aborted) return;
      if (Date.now() - since > 1000) [errors, pause] = [[], 500]; // eslint-disable-line require-atomic-updates
      errors.push(error);
      session.node++;
    } while (errors.length < session.urls.length);
    const { rejected, message: error } = errors.find((error) => error.rejected) ?? errors[0];
    // A node without a quorum has no events, but still evaluates.
    const isUnavailable = errors.some((error) => error.status > 408);
    const values = !session.id && isUnavailable && (await fetchOnce(session).catch(() => {}));
    publish({ status: rejected ? "error" : "stale", error, ...(values || {}) });
    if (signal.aborted) return;
    await new Promise((resolve) => {
      const timer = setTimeout(resolve, (rejected ? 60000 : pause) * (0.5 + Math.random()));
      signal.onabort = () => resolve(clearTimeout(timer));
    });
  }
}

/** Shares one connection between tabs: HTTP/1.1 has only six. Returns a function that stops.
 * @param {Session} session @param {(update: Update) => void} publish */
function share(session, publish) {
  const locks = page && navigator.locks;
  const channel = locks && new BroadcastChannel(session.name);
  let turn = new AbortController();
  let stopped = false;
  const lead = (signal = turn.signal) =>
    follow(session, signal, (update) => {
      if (signal.aborted) return;
      channel?.postMessage(update);
      publish(update);
    });
  /** @param {boolean} steal */
  const request = (steal) => {
    const { signal } = turn;
    locks.request(session.name, steal ? { steal } : { signal }, () => lead(signal)).catch((error) => {
      if (stopped) return;
      turn.abort();
      turn = new AbortController();
      if (error.name === "AbortError") request(false);
      else lead();
    });
  };
  if (locks) {
    channel.onmessage = ({ data }) => stopped || publish(data);
    // The newest tab connects: the others may be frozen.
    request(true);
  } else lead();
  return () => {
    stopped = true;
    turn.abort();
    channel?.close();
  };
}

/** Copies metadata, unless a node would refuse it.
 * @param {unknown} metadata */
function copyMetadata(metadata) {
  /** @type {(value: any, depth: number) => unknown} encodeURI throws for invalid Unicode. */
  const fits = (value, depth) =>
    Object(value) === value ? depth && Object.entries(value).flat().every((part) => fits(part, depth - 1)) : encodeURI(`.${value}`);
  try {
    const text = json(metadata ?? 0);
    const copy = JSON.parse(text);
    if (text[0] === "{" && new Blob([text]).size <= 4096 && fits(copy, 8)) return copy;
  } catch {
    // The event is sent without it.
  }
}

function createUsage() {
  /** @type {Set<Report>} */
  const reports = new Set();
  /** @type {Report | undefined} */
  let open;
  let timer = 0;
  let pause = 1000;
  /** @param {Report} report */
  const send = (report) => {
    const { session, id, start, rows, events, node = session.node } = report;
    if (report === open) open = undefined;
    return (report.sending = report.sending ?? session
      .post("usage", { keepalive: true, signal: deadline(SILENCE) }, { id, start, events, flags: [...rows.values()] }, node | 0)
      .then((response) => response.text())
      .then(() => reports.delete(report), (error) => {
        // Two attempts per node. Every node recognizes a repeated report by its id.
        report.node = node + 0.5;
        report.sending = undefined;
        if (error.rejected) reports.delete(report);
        schedule();
      }));
  };
  const flush = async () => {
    clearTimeout(timer);
    timer = 0;
    await Promise.all([...reports].map(send));
  };
  // While the oldest report fails, new usage accumulates in the open one.
  const tick = async () => {
    const [oldest] = reports;
    timer = 0;
    pause = 5000;
    if (oldest && (await send(oldest))) flush();
  };
  const schedule = () => {
    if (usage.running && !timer) timer = setTimeout(tick, pause);
  };
  const usage = {
    running: false,
    flush,
    /** @param {Session} session @param {any} event @param {Record<string, number>} [counts] */
    count(session, event, counts) {
      const { key, variant } = event;
      if (open?.session !== session || open.rows.size >= 200 || open.events?.[200]) {
        if (reports.size >= 100) return;
        reports.add((open = { session, id: Math.ceil(Math.random() * 2 ** 52), start: new Date(), rows: new Map() }));
        // A page that closes runs no more timers.
        if (/^(pagehide|visibilitychange|unload)$/.test(`${globalThis.event?.type}`)) queueMicrotask(flush);
      }
      schedule();
      if (!counts) {
        open.events = [...(open.events ?? []), event];
        // A request with keepalive has at most 64 KiB.
        if (new Blob([json(open.events)]).size > 16000) open = undefined;
        return;
      }
      const row = open.rows.get(`${key} ${variant}`) ?? { key, variant, counts: {} };
      open.rows.set(`${key} ${variant}`, row);
      for (const name in counts) row.counts[name] = (row.counts[name] ?? 0) + counts[name];
      if (row.counts[Object.keys(counts)[0]] >= 1e6) open = undefined;
    },
  };
  return usage;
}

/** @param {State} state @param {string} key @param {any} fallback */
export function resolve({ flags, status }, key, fallback) {
  const flag = flags.get(key);
  const value = flag?.value ?? fallback;
  const stale = status !== "ready";
  let errorCode = flag?.error_code;
  if (!flag) errorCode = stale && !flags.size ? "PROVIDER_NOT_READY" : "FLAG_NOT_FOUND";
  if (typeof value !== typeof (fallback ?? value)) errorCode = "TYPE_MISMATCH";
  if (!flag || errorCode) return { value: fallback, reason: "ERROR", errorCode: errorCode ?? undefined, stale };
  return { value, variant: flag.variant ?? undefined, reason: flag.reason, stale };
}

/** @param {Options} options */
function createStore(options) {
  const listeners = new Set();
  const store = {
    /** @type {State} */
    state: { status: "loading", flags: new Map() },
    /** @param {Function} listener */
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    /** @param {Update} update */
    set({ status, error, flags: list }) {
      const old = store.state;
      const flags = new Map();
      for (const flag of list ?? old.flags.values()) {
        const known = old.flags.get(flag.key);
        if (flag.error_code !== "FLAG_NOT_FOUND") flags.set(flag.key, json(known) === json(flag) ? known : frozen(flag));
      }
      const keys = new Set([...old.flags.keys(), ...flags.keys()]);
      const changed = [...keys].filter((key) => old.flags.get(key) !== flags.get(key));
      if (!changed.length && status === old.status && error === old.error) return;
      if (status === "error") console.warn("Bandera:", error);
      store.state = { status, error, flags };
      for (const listener of [...listeners]) {
        try {
          listener(store.state, changed);
        } catch (error) {
          console.error(error);
        }
      }
    },
    /** @param {Pick<Options, "bootstrap" | "context">} options @param {Evaluation[]} [kept] */
    reset({ bootstrap, context }, kept) {
      const flags = (!bootstrap?.user || bootstrap.user === userOf(context) ? bootstrap?.flags : undefined) ?? kept;
      store.set({ status: flags ? "stale" : "loading", flags: flags ?? [] });
    },
    /** @param {(key: string) => void} use */
    storage(use) {
      try {
        if (page && options.storage !== false) use(`bandera:${options.environment}`);
      } catch {
        // Storage is blocked, full or damaged.
      }
    },
    /** @param {Session} session */
    load: (session) => store.storage((key) => {
      // Version 0.3 stored the name of the session.
      const { name, user, newest, flags } = JSON.parse(localStorage[key]);
      if (newest?.revision > session.newest.revision) session.newest = newest;
      const isOwn = user === session.user || name === session.name;
      if (flags && isOwn && store.state.status === "loading") store.set({ status: "stale", flags });
    }),
    /** @param {Session} session @param {Evaluation[]} [flags] */
    save: ({ user, newest }, flags) => store.storage((key) => {
      localStorage.removeItem(key);
      localStorage.setItem(key, json({ user, newest, flags }));
    }),
  };
  store.reset(options);
  return store;
}

/** @param {Session} session @param {ReturnType<typeof createStore>} store @param {() => void} flush */
function connect(session, store, flush) {
  const events = new AbortController();
  let stop = () => {};
  let settle = () => {};
  const ready = new Promise((resolve) => (settle = () => resolve(0)));
  const pause = () => {
    stop();
    store.set({ status: "stale" });
  };
  // A hidden tab disconnects if it cannot share, or if tabs have many different contexts.
  const rest = async () => {
    const locks = page?.hidden && (await navigator.locks?.query().catch(() => {}));
    const isScarce = !locks || locks.held?.filter(({ name }) => name?.startsWith("bandera:"))[3];
    if (isScarce && page?.hidden && !events.signal.aborted && store.state.status === "ready") pause();
  };
  const open = () => {
    stop();
    stop = share(session, (update) => {
      if (update.id) Object.assign(session, { id: update.id, node: update.node });
      else if (session.id) delete update.flags;
      if (update.flags) {
        session.newest = { id: update.id ?? session.newest.id, revision: update.revision ?? 0 };
        store.save(session, update.flags);
      }
      if (update.status === "error") store.save(session);
      settle();
      store.set(update);
      rest();
    });
  };
  const listeners = {
    online: open,
    offline: open,
    pagehide: () => (flush(), pause()),
    pageshow: (/** @type {any} */ event) => event.persisted && open(),
    visibilitychange: () => (page.hidden ? (flush(), rest()) : open()),
  };
  for (const [name, listener] of Object.entries(listeners)) globalThis.addEventListener?.(name, listener, events);
  open();
  return { ready, close: () => (events.abort(), stop(), settle()) };
}

/** @param {Options} options */
export function createClient(options) {
  const store = createStore(options);
  const usage = createUsage();
  let session = createSession(options);
  /** @type {ReturnType<typeof connect> | undefined} */
  let connection;
  /** @param {string} key @param {Record<string, number>} counts @param {{metadata?: object}} [event] */
  const count = (key, counts, event) => {
    const flag = store.state.flags.get(key);
    if (!flag || options.usage === false) return;
    if (event?.metadata) usage.count(session, { ...event, flag: key, variant: flag.variant });
    else usage.count(session, flag, counts);
  };
  /** @type {import("./bandera.js").Client} */
  const client = {
    get state() { return store.state; },
    get status() { return store.state.status; },
    subscribe: store.subscribe,
    flush: usage.flush,
    isEnabled: (key) => client.value(key, false),
    value: (key, fallback) => client.details(key, fallback).value,
    details(key, fallback) {
      count(key, { evaluations: 1 });
      return resolve(store.state, key, fallback);
    },
    track(event, key, amount = NaN, metadata) {
      const sum = Math.round(amount * 1000);
      const single = { name: event, metadata: copyMetadata(metadata) };
      const valued = { ...single, value: sum / 1000 };
      if (/^(view|click|error|conversion)$/.test(event)) count(key, { [`${event}s`]: 1 }, single);
      else if (event === "latency" && sum >= 0 && sum <= 36e8) count(key, { latencies: 1, latency_microseconds: sum }, valued);
      else if (event === "feedback" && sum >= 0 && sum <= 5000) count(key, { feedbacks: 1, feedback_thousandths: sum }, valued);
      else console.warn("Bandera cannot track", event, amount);
    },
    trackMetric(name, value = 0, metadata) {
      if (/^(view|click|error|conversion|latency|feedback|evaluation|)$/.test(name) || !(Math.abs(value) <= 1e12)) {
        console.warn("Bandera cannot track", name, value);
      } else if (options.usage !== false) usage.count(session, { name: `${name}`, value: +value, metadata: copyMetadata(metadata) });
    },
    async ready() {
      for (let last; last !== connection; ) await (last = connection)?.ready;
      return client.status;
    },
    identify(context, { signature, bootstrap } = {}) {
      const next = createSession({ ...options, context, signature });
      if (next.name !== session.name) {
        const keeps = client.status !== "loading" && isSameUser(session.context, next.context);
        next.node = session.node;
        next.newest = session.newest;
        session = next;
        store.storage((key) => {
          const { user, newest } = JSON.parse(localStorage[key]);
          if (user !== session.user) localStorage.setItem(key, json({ newest }));
        });
        connection?.close();
        connection = connection && connect(session, store, usage.flush);
        store.reset({ bootstrap, context }, keeps ? [...store.state.flags.values()] : undefined);
        if (connection) store.load(session);
      }
      return client.ready();
    },
    start() {
      if (connection) return;
      connection = connect(session, store, usage.flush);
      usage.running = true;
      usage.flush();
      store.load(session);
    },
    close() {
      connection?.close();
      connection = undefined;
      usage.running = false;
      if (client.status === "ready") store.set({ status: "stale" });
      return usage.flush();
    },
  };
  if (options.start ?? page) client.start();
  return client;
}
