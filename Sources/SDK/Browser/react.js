"use client";
// Bandera's React SDK (Apache-2.0). react.d.ts documents the interface.

import * as React from "react";
import { createClient, isSameUser, resolve, serialize } from "./bandera.js";

/** @typedef {import("./bandera.js").Client} Client */
/** @typedef {import("./bandera.js").State} State */

const Flags = React.createContext(/** @type {{client: Client, initial: State} | null} */ (null));
// React 18 warns about layout effects on a server.
const useEffectBeforePaint = globalThis.document ? React.useLayoutEffect : React.useEffect;

/** @param {import("./react.js").BanderaProviderProps} props */
export function BanderaProvider(props) {
  return "client" in props ? React.createElement(GivenClient, props) : React.createElement(OwnClient, props);
}

/** @param {{client: Client, children?: React.ReactNode}} props */
function GivenClient({ client, children }) {
  // A Suspense boundary that hydrates late needs the values that the server rendered.
  const value = React.useMemo(() => ({ client, initial: client.state }), [client]);
  return React.createElement(Flags.Provider, { value }, children);
}

/** Creates a client for each context, so that no render combines a user with the values of another.
 * @param {import("./bandera.js").Options & {children?: React.ReactNode}} props */
function OwnClient({ children, bootstrap, ...options }) {
  const user = serialize(options);
  // Bootstrap values belong to the user that they were first passed with.
  const bootstrapUser = React.useMemo(() => user, [bootstrap?.flags]);
  const shown = React.useRef(/** @type {{client: Client, options: typeof options} | null} */ (null));
  const client = React.useMemo(() => {
    // The same user keeps their values until new ones arrive, so that gates stay mounted.
    const last = shown.current;
    const keeps =
      last && last.client.status !== "loading" && last.options.environment === options.environment &&
      isSameUser(last.options.context, options.context);
    const kept = keeps ? { flags: [...last.client.state.flags.values()] } : undefined;
    return createClient({ ...options, bootstrap: (bootstrapUser === user && bootstrap) || kept, start: false });
  }, [user]);
  const [, renderAgain] = React.useReducer((count) => count + 1, 0);
  useEffectBeforePaint(() => {
    const before = client.state;
    shown.current = { client, options: JSON.parse(user) };
    client.start();
    // Hooks subscribe after the paint, unless an update is pending. Stored values must be in the first frame.
    if (client.state !== before) renderAgain();
  }, [client]);
  // Not in the layout effect: React also cleans that up while Suspense hides the tree.
  React.useEffect(() => {
    client.start();
    return () => void client.close();
  }, [client]);
  return React.createElement(GivenClient, { client }, children);
}

function useProvider() {
  const provider = React.useContext(Flags);
  if (!provider) throw new Error("Bandera's hooks and FeatureGate must be inside a <BanderaProvider>");
  return provider;
}

/** Subscribes to a part of the state.
 * @template T
 * @param {(state: State) => T} select */
function useSelection(select) {
  const { client, initial } = useProvider();
  return React.useSyncExternalStore(client.subscribe, () => select(client.state), () => select(initial));
}

/** Counts one evaluation for each variant that the component shows, although StrictMode repeats effects.
 * @param {string} key @param {string | undefined} variant */
function useEvaluationCount(key, variant) {
  const client = useBanderaClient();
  const shown = React.useMemo(() => ({ isCounted: false }), [client, key, variant]);
  React.useEffect(() => {
    if (shown.isCounted || !variant || client.state.flags.get(key)?.variant !== variant) return;
    shown.isCounted = true;
    client.details(key, null);
  }, [shown]);
}

export function useBanderaClient() {
  return useProvider().client;
}

export function useBanderaStatus() {
  return useSelection((state) => state.status);
}

/** @param {string} key @param {any} defaultValue @returns {import("./react.js").FeatureFlag<any>} */
export function useFeatureFlag(key, defaultValue = false) {
  const client = useBanderaClient();
  const isLoading = useSelection((state) => state.status === "loading");
  // The evaluation, or the error code if there is none. Neither changes with other flags.
  const flag = useSelection((state) => state.flags.get(key) ?? resolve(state, key, null).errorCode);
  const { value, variant, reason, errorCode } =
    typeof flag === "object"
      ? resolve({ status: "ready", flags: new Map([[key, flag]]) }, key, defaultValue)
      : { value: defaultValue, variant: undefined, reason: "ERROR", errorCode: flag };
  /** @type {import("./react.js").FeatureFlag<any>["track"]} */
  const track = React.useCallback((event, amount, metadata) => client.track(event, key, amount, metadata), [client, key]);
  useEvaluationCount(key, variant);
  return React.useMemo(
    () => ({ isEnabled: value === true, isLoading, value, variant, reason, errorCode, track }),
    [isLoading, value, variant, reason, errorCode, track],
  );
}

/** @param {import("./react.js").FeatureGateProps} props */
export function FeatureGate({ feature, variant, fallback, loading, children }) {
  const flag = useFeatureFlag(feature, null);
  const isOpen = variant === undefined ? flag.isEnabled : flag.variant === variant;
  const key = flag.isLoading ? "loading" : isOpen ? "children" : "fallback";
  // The key keeps the state of one branch out of the other.
  return React.createElement(React.Fragment, { key }, { loading, children, fallback }[key]);
}
