import type { ReactElement, ReactNode } from "react";
import type { Client, Details, Options, Status, UsageEvent, ValueOf } from "./bandera.js";

/** The options of a client that the provider creates, or a client that you start and close yourself. */
export type BanderaProviderProps = (Omit<Options, "start"> | { client: Client }) & { children?: ReactNode };

export interface FeatureFlag<T> extends Omit<Details<T>, "stale"> {
  /** Whether the value is `true`. */
  isEnabled: boolean;
  /** Whether the first values of this user are pending. `value` is the default value until they arrive. */
  isLoading: boolean;
  /** Counts an event for this flag. `latency` takes milliseconds, `feedback` a score from 0 to 5. */
  track: (event: UsageEvent, amount?: number, metadata?: object) => void;
}

export interface FeatureGateProps {
  /** The key of the flag. */
  feature: string;
  /** Opens the gate for the variation with this name, instead of the value `true`. */
  variant?: string;
  /** Rendered while the gate is closed. */
  fallback?: ReactNode;
  /** Rendered until the first values arrive. The default is nothing. */
  loading?: ReactNode;
  children?: ReactNode;
}

/** Provides the flags of one user to the components inside it. Opens no connection on a server. */
export function BanderaProvider(props: BanderaProviderProps): ReactElement;

/** Reads a Boolean flag. The component renders again when this flag changes for the user. */
export function useFeatureFlag(key: string): FeatureFlag<boolean>;
/** Reads a flag that has the type of `defaultValue`. */
export function useFeatureFlag<T>(key: string, defaultValue: T): FeatureFlag<ValueOf<T>>;

/** Renders its children if the feature is on, and `fallback` otherwise. */
export function FeatureGate(props: FeatureGateProps): ReactElement;

/** The status of the connection. */
export function useBanderaStatus(): Status;

/** The client of the provider, for event handlers and effects. */
export function useBanderaClient(): Client;
