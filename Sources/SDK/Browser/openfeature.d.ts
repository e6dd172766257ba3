import type { Client, Context, Options } from "./bandera.js";

export interface ProviderOptions extends Omit<Options, "context" | "signature" | "start"> {
  /** Returns the signature of a context, if the token requires one. */
  sign?(context: Context): string | Promise<string>;
}

export interface Resolution<T> {
  value: T;
  variant?: string;
  reason: string;
  /** An `ErrorCode` of OpenFeature, whose types this module does not import. */
  errorCode?: any;
}

/** A provider for `@openfeature/web-sdk`. */
export class BanderaProvider {
  constructor(options: ProviderOptions);
  readonly metadata: { readonly name: string };
  readonly runsOn: "client";
  /** A `ProviderEventEmitter` of OpenFeature. */
  readonly events: any;
  readonly client: Client;
  initialize(context?: Context): Promise<void>;
  onContextChange(previous: Context, context: Context): Promise<void>;
  onClose(): Promise<void>;
  resolveBooleanEvaluation(key: string, fallback: boolean): Resolution<boolean>;
  resolveStringEvaluation(key: string, fallback: string): Resolution<string>;
  resolveNumberEvaluation(key: string, fallback: number): Resolution<number>;
  resolveObjectEvaluation<T>(key: string, fallback: T): Resolution<T>;
  /** Counts a usage event for the flag `details.flag`. Events without it go to `trackMetric`. */
  track(name: string, context?: Context, details?: { value?: number; [name: string]: unknown }): void;
}
