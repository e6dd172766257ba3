import type { JSONValue } from "./definitions.js";

export * from "./definitions.js";

/** The key of a flag with its type and default value. `bandera flag types` generates these. */
export interface Flag<T> {
  readonly key: string;
  readonly default: T;
}

/** A flag's key, or a typed flag. */
export type FlagKey = string | Flag<unknown>;

/** The value of a built-in field. A number or a Boolean becomes its text. */
export type Field = string | number | bigint | boolean | { toJSON(): unknown } | null | undefined;

/**
 * The user that a flag is evaluated for: five built-in fields, and attributes of your own.
 *
 * It can be a plain object, a `Map`, or a model with getters or `toJSON`. A value means what its JSON form means.
 * A `Set` is a list, a `Map` is an object, and a `bigint` keeps its digits.
 */
export interface Context {
  readonly targetingKey?: Field;
  readonly company?: Field;
  readonly plan?: Field;
  readonly role?: Field;
  readonly region?: Field;
  /** A promise is not a context: await it first. */
  readonly then?: Field;
  // Unlike `unknown`, `any` also admits interfaces that have no index signature.
  readonly [attribute: string]: any;
}

/** The reason for a value. `CACHED` and `STALE` mean that it may be out of date. */
export type Reason =
  | "STATIC" | "TARGETING_MATCH" | "SPLIT" | "DEFAULT" | "DISABLED" | "PREREQUISITE_FAILED"
  | "CACHED" | "STALE" | "ERROR";

/** The cause of an evaluation that returned the default value. */
export type ErrorCode =
  | "FLAG_NOT_FOUND" | "TYPE_MISMATCH" | "TARGETING_KEY_MISSING" | "INVALID_CONTEXT" | "PROVIDER_NOT_READY" | "GENERAL";

/** A flag's description of itself. Empty entries are omitted. */
export type FlagMetadata = {
  readonly name?: string;
  readonly owner?: string;
  /** The tags, with commas between them. */
  readonly tags?: string;
  readonly temporary_until?: string;
  /** The revision of the flag's last change. */
  readonly revision?: number;
};

/** The result of an evaluation, in the terms of OpenFeature. */
export interface Details<T> {
  flagKey: string;
  /** The flag's value, or the default value if `errorCode` is set. */
  value: T;
  /** The name of the variation. */
  variant?: string;
  reason: Reason;
  errorCode?: ErrorCode;
  errorMessage?: string;
  flagMetadata: FlagMetadata;
  /** The revision at which the flag was evaluated. */
  revision: number;
}

/** The values of all client-side flags for one context. */
export interface FlagValues {
  /** The revision at which the flags were evaluated. */
  revision: number;
  /** The results, sorted by key. */
  flags: { key: string; value?: JSONValue; reason?: Reason; variant?: string; errorCode?: ErrorCode }[];
  /** An OFREP bulk evaluation response with `flags`. It is safe to embed in a `<script>` element. */
  json: string;
}

/** The `bootstrap` option of the browser SDK and the React SDK, as plain JSON. */
export interface Bootstrap {
  user: string;
  flags: { key: string; value: any; variant: string | null; reason: string; error_code: string | null }[];
}

/**
 * - `not_ready`: there are no flags yet.
 * - `live`: an up-to-date node is connected, or was last heard less than `staleAfter` ago.
 * - `cached`: the flags come from the last-known-good file, or from the last refresh of an edge client.
 * - `stale`: the flags may be out of date.
 */
export type State = "not_ready" | "live" | "cached" | "stale";

/** The argument of the listeners of each event. */
export interface Events {
  /** The flags have become live, for the first time or again. */
  ready: { revision: number };
  /** These flags can have other values, also through a segment or a prerequisite. */
  changed: { flags: readonly string[]; revision: number };
  /** The flags may be out of date. */
  stale: { revision: number };
  /** A problem has begun. The client keeps its flags, and keeps trying. */
  error: BanderaError;
}

/** A listener. The client does not await its result, and logs its errors. */
export type Listener<Name extends keyof Events> = (event: Events[Name]) => unknown;

/** An event that belongs to one flag. */
export type BuiltInEvent = "view" | "click" | "error" | "conversion" | "latency" | "feedback";

/** The particulars of an event. */
export interface TrackOptions {
  /** The flag of a built-in event. Another event with a flag counts only for that flag. */
  flag?: FlagKey;
  /** Milliseconds for `latency`, a score from 0 to 5 for `feedback`, or the amount of a custom event. */
  value?: number;
  /** The variant that the user received. The default is the one that the request read, or else the current one. */
  variant?: string;
  /**
   * Details for an environment that keeps events, which the call copies. The event is kept without them if they have no
   * JSON form, or exceed 4 KiB or 8 levels.
   */
  metadata?: object;
}

/** The end of an HTTP request. */
export interface RequestResult {
  /** 499 if the client has left before the response. */
  status: number;
  /** Whether the handler threw, or the server cut the response. Express turns most exceptions into a status instead. */
  threw: boolean;
}

/** The settings of a middleware. */
export interface MiddlewareOptions<Request> {
  /** Milliseconds after which a request whose response has not begun counts as an error. The default is 20,000. */
  timeout?: number;
  /** Whether a request has failed. The default is `threw || status >= 500`. */
  isError?: (result: RequestResult, request: Request) => boolean;
}

/** A middleware for Express, Connect and `node:http`. It calls `next` at once, and passes on its result or error. */
export type Middleware<Request, Response> = <T>(request: Request, response: Response, next: () => T) => T;

/** The methods that all clients share. Evaluations read memory: they never throw, wait or call out. */
export interface Evaluator {
  readonly state: State;
  /** The revision that evaluations include, or 0 without flags. */
  readonly revision: number;

  /** Whether a Boolean flag is on. Without a value, it is `false`, or the default of a typed flag. */
  isEnabled(flag: string | Flag<boolean>, context?: Context): boolean;
  /** Returns the value of a typed flag, or its default if the flag has no value of the default's type. */
  value<T>(flag: Flag<T>, context?: Context): T;
  /** Returns the value of a typed flag with its variant and reason. */
  details<T>(flag: Flag<T>, context?: Context): Details<T>;
  /** Returns a value with its variant and reason. It has the type of `default`, or any type without one. */
  details<T = JSONValue>(flag: FlagKey, context?: Context, options?: { default?: T }): Details<T>;

  /** Returns the flag's value if it is a Boolean, or else the default. */
  booleanValue(flag: FlagKey, defaultValue: boolean, context?: Context): boolean;
  /** Returns the flag's value if it is a string, or else the default. */
  stringValue(flag: FlagKey, defaultValue: string, context?: Context): string;
  /** Returns the flag's value if it is a whole number, or else the default. */
  integerValue(flag: FlagKey, defaultValue: number, context?: Context): number;
  /** Returns the flag's value if it is a number, or else the default. */
  numberValue(flag: FlagKey, defaultValue: number, context?: Context): number;
  /** Returns the flag's value if it is an object or a list, or else the default. Its members are not checked. */
  objectValue<T = JSONValue>(flag: FlagKey, defaultValue: T, context?: Context): T;

  /** Like `booleanValue`, with the variant and the reason. */
  booleanDetails(flag: FlagKey, defaultValue: boolean, context?: Context): Details<boolean>;
  /** Like `stringValue`, with the variant and the reason. */
  stringDetails(flag: FlagKey, defaultValue: string, context?: Context): Details<string>;
  /** Like `integerValue`, with the variant and the reason. */
  integerDetails(flag: FlagKey, defaultValue: number, context?: Context): Details<number>;
  /** Like `numberValue`, with the variant and the reason. */
  numberDetails(flag: FlagKey, defaultValue: number, context?: Context): Details<number>;
  /** Like `objectValue`, with the variant and the reason. */
  objectDetails<T = JSONValue>(flag: FlagKey, defaultValue: T, context?: Context): Details<T>;

  /** Evaluates all client-side flags except drafts, and counts nothing. */
  allValues(context?: Context): FlagValues;
  /** Returns `allValues` in the form of the React SDK and the browser SDK, or `undefined` without flags. */
  bootstrap(context?: Context): Bootstrap | undefined;

  /** Counts a built-in event of `options.flag`, or a custom event for all experiments that measure it. Never throws. */
  track(event: BuiltInEvent | (string & {}), context?: Context, options?: TrackOptions): void;

  /** Adds a listener. Unlike in an `EventEmitter`, `error` needs none. */
  on<Name extends keyof Events>(name: Name, listener: Listener<Name>): this;
  /** Adds a listener for the next event only. */
  once<Name extends keyof Events>(name: Name, listener: Listener<Name>): this;
  /** Removes a listener. */
  off<Name extends keyof Events>(name: Name, listener: Listener<Name>): this;
}

/** The methods that `Client` and `InMemoryFlags` share. Write your code against this type. */
export interface Flags extends Evaluator {
  /**
   * Returns a middleware that reports the latency and the failure of each request, for every flag that it reads.
   * Repeated reads of a flag with the same user and variant count as one evaluation.
   *
   * @param contextOf Returns the request's context, which completes every context without a `targetingKey`.
   * @throws {BanderaError} `invalidConfiguration`. The middleware itself never throws.
   */
  middleware<Request = any, Response = any>(
    contextOf: (request: Request, response: Response) => Context | undefined,
    options?: MiddlewareOptions<Request>,
  ): Middleware<Request, Response>;

  /**
   * Waits for an open stream from an up-to-date node, and connects now if there is none. The wait ends early if every
   * node is stale or rejects the client.
   *
   * @param timeout Milliseconds. The default is 10,000.
   * @returns `live`, or the state of older flags if the wait ends without live ones.
   * @throws {BanderaError} If there are no flags: `timedOut` or the rejection, such as `unauthorized`.
   */
  waitUntilReady(timeout?: number): Promise<Exclude<State, "not_ready">>;
  /**
   * Waits until evaluations include a revision, such as the one that a write returned.
   *
   * @param timeout Milliseconds. The default is 10,000.
   * @throws {BanderaError} `timedOut` or `shutDown`.
   */
  waitForRevision(revision: number, timeout?: number): Promise<void>;

  /**
   * Sends everything that was counted so far, and waits until the cluster has committed it.
   *
   * @param timeout Milliseconds. The default is 10,000.
   * @throws {BanderaError} `timedOut`, after which the client keeps trying, or the cluster's rejection.
   */
  flush(timeout?: number): Promise<void>;
  /** Sends the last report, for at most 2 seconds, and unsubscribes. Evaluations go on as `STALE`. Never rejects. */
  close(): Promise<void>;
}

/** The settings of a client. It needs `urls`, `environment` and a token, or else `flagFile`. */
export interface Options {
  /** The HTTP addresses of some nodes, or of their load balancer. */
  urls?: string | readonly string[];
  /** The environment, such as `acme/production`. */
  environment?: string;
  /** A token of the role `server_sdk`, or a function that the client calls for each connection. */
  token?: string | (() => string | Promise<string>);
  /** A file with the token, which the client reads for each connection. */
  tokenFile?: string;
  /** The name in the list of subscribers. The default is `BANDERA_APPLICATION`, or else `OTEL_SERVICE_NAME`. */
  application?: string;
  /** The region whose nodes the client prefers. */
  region?: string;
  /** `false` connects only to `urls`, and not to the other nodes of the cluster. */
  discover?: boolean;
  /** A PEM file with the authorities that replace the system's for `https` addresses. */
  caFile?: string;
  /** A PEM file with authorities that add to the system's, as in `BANDERA_CA`. `caFile` has priority. */
  extraCaFile?: string;
  /** The URL of an HTTP proxy that tunnels connections to `https` addresses. */
  proxy?: string;
  /** The hosts and CIDR ranges that bypass the proxy, with commas between them, as in `NO_PROXY`. */
  noProxy?: string;
  /** The last-known-good file, from which the client starts while no node is reachable. */
  cacheFile?: string;
  /** A JSON file that replaces the cluster. The client reads it again when it changes. */
  flagFile?: string;
  /** The fields and attributes of contexts that lack them. */
  defaultContext?: Context;
  /** `false` counts and reports nothing. */
  usage?: boolean;
  /** Milliseconds after the last event of a lost stream until the flags are stale. The default is 15,000. */
  staleAfter?: number;
  /** Milliseconds that a node of `region` must be healthy before the client returns to it. The default is 5,000. */
  homeStableFor?: number;
  /** The destination of warnings, which never contain tokens or contexts. The default is `console`. */
  logger?: { warn(message: string): void };
}

/** A node of the cluster. */
export interface ClusterNode {
  url: string;
  id?: number;
  region?: string;
}

/** The fate of the evaluations and events that a client has counted. */
export interface UsageStatistics {
  /** The number that nodes have accepted. */
  reported: number;
  /** The number of counts, exposures and users that were invalid, were rejected, or found no room. */
  dropped: number;
}

export interface Client extends Flags {}

/** The flags of one environment, kept current in memory. Create one client for the whole program. */
export class Client {
  /**
   * Creates a client, which connects in the background and does not keep the process alive.
   *
   * @throws {BanderaError} `invalidConfiguration`. An unreachable cluster is no error.
   */
  constructor(options: Options);

  /**
   * Creates a client from `BANDERA_WEB`, `BANDERA_SDK_TOKEN`, `BANDERA_ENVIRONMENT` and related variables.
   *
   * @param options Settings that have priority over the variables.
   * @param variables The default is `process.env`.
   * @throws {BanderaError} `invalidConfiguration`.
   */
  static fromEnvironment(options?: Options, variables?: Record<string, string | undefined>): Client;

  /** The node that the client is connected to. */
  readonly node: ClusterNode | undefined;
  readonly usage: UsageStatistics;
}

/** Signs contexts for a token that requires it, so that a visitor cannot request the values of another user. */
export class ContextSigner {
  /**
   * @param key The content of the PEM file that `bandera token create --context-key` writes.
   * @throws {BanderaError} `invalidConfiguration`.
   */
  constructor(key: string | Uint8Array);

  /**
   * Returns the signature of an environment, such as `acme/production`, and of the five built-in fields.
   *
   * @param options With `unsignedAttributes`, which can be empty, the signature also covers all other attributes.
   * @throws {BanderaError} `invalidContext`, as for a field with a line break, or `invalidConfiguration`.
   */
  sign(context: Context, environment: string, options?: { unsignedAttributes?: readonly string[] }): string;
}

/** A failure of a client. Evaluations have an `errorCode` instead. */
export class BanderaError extends Error {
  constructor(code: BanderaError["code"], message: string, options?: { cause?: unknown });

  readonly code:
    | "invalidConfiguration" | "unauthorized" | "refused" | "notFound" | "expiring" | "unavailable" | "timedOut"
    | "shutDown" | "protocolViolation" | "unsupported" | "invalidContext" | "invalidEvent" | "overloaded" | "badFile";
}
