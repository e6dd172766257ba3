import type { Context, Flags, Options } from "./index.js";

/** OpenFeature's `ResolutionDetails`. Its error codes are an enum of that package, which only `any` can stand for. */
export interface Resolution<T> {
  value: T;
  variant?: string;
  reason: string;
  errorCode?: any;
  errorMessage?: string;
  flagMetadata: Record<string, string | number>;
}

/** OpenFeature's `ProviderEventEmitter`. */
export interface ProviderEvents {
  emit(type: string, details?: object): void;
  addHandler(type: string, handler: (details?: any) => unknown): void;
  removeHandler(type: string, handler: (details?: any) => unknown): void;
  removeAllHandlers(type?: string): void;
  getHandlers(type: string): ((details?: any) => unknown)[];
  setLogger(logger: unknown): this;
}

/** A provider for `@openfeature/server-sdk`. */
export class BanderaProvider {
  /**
   * @param source A client, which the provider does not close, or the options of `Client.fromEnvironment` for its own.
   * @param options `timeout` is that of `waitUntilReady`.
   */
  constructor(source?: Flags | Options, options?: { timeout?: number });

  readonly metadata: { readonly name: string };
  readonly runsOn: "server";
  readonly events: ProviderEvents;

  /**
   * Waits for the client's flags, and rejects if there are none: with the code `PROVIDER_FATAL` for a refused token.
   * The provider recovers when flags arrive.
   */
  initialize(): Promise<void>;
  /** Stops the events, and closes its own client or flushes a given one. `initialize` can follow. */
  onClose(): Promise<void>;

  resolveBooleanEvaluation(key: string, defaultValue: boolean, context?: Context): Promise<Resolution<boolean>>;
  resolveStringEvaluation(key: string, defaultValue: string, context?: Context): Promise<Resolution<string>>;
  resolveNumberEvaluation(key: string, defaultValue: number, context?: Context): Promise<Resolution<number>>;
  resolveObjectEvaluation<T>(key: string, defaultValue: T, context?: Context): Promise<Resolution<T>>;

  /** Tracks an event. `details` has the options of the client's `track`. Other fields become metadata. */
  track(event: string, context?: Context, details?: Record<string, unknown>): void;
}
