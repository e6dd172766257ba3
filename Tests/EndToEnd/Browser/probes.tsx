// Components that record their renders, for test_react.py.

import { lazy, StrictMode, Suspense } from "react";
import type { Client, Options } from "@bandera/sdk";
import { BanderaProvider, FeatureGate, useBanderaClient, useBanderaStatus, useFeatureFlag } from "@bandera/sdk/react";
import { settings } from "./settings.js";

export const renders: object[] = [];
export let client: Client;

function Probe({ flag, user, fallback }: { flag: string; user: string; fallback?: unknown }) {
  const { track, ...result } = useFeatureFlag(flag, fallback);
  renders.push({ flag, user, ...result });
  return <p id={flag}>{JSON.stringify(result.value)} {result.errorCode}</p>;
}

function Status() {
  client = useBanderaClient();
  return <p id="status">{useBanderaStatus()}</p>;
}

export const tree = (user: string, options?: Partial<Options>) => (
  <StrictMode>
    <BanderaProvider {...settings} context={{ targetingKey: user }} {...options}>
      <Status />
      <Probe user={user} flag="crm_advanced_features" />
      <Probe user={user} flag="bulk_mail" />
      <Probe user={user} flag="new_search" fallback={7} />
      <Probe user={user} flag="missing" fallback={{ columns: 2 }} />
      <p id="gate"><FeatureGate feature="new_search" variant="on" fallback="closed" loading="wait">open</FeatureGate></p>
    </BanderaProvider>
  </StrictMode>
);

export let finishLoading: () => void;
const code = new Promise<{ default: typeof Probe }>((resolve) => (finishLoading = () => resolve({ default: Probe })));
const LateProbe = globalThis.document ? lazy(() => code) : Probe;

/** In a browser, the Suspense boundary hydrates after `finishLoading`. */
export const lateTree = (options: Partial<Options>) => (
  <BanderaProvider {...settings} context={{ targetingKey: "ana" }} {...options}>
    <Status />
    <Suspense><LateProbe user="ana" flag="bulk_mail" /></Suspense>
  </BanderaProvider>
);

/** Only compiled. */
export function Types() {
  const values: [boolean, number] = [useFeatureFlag("a").value, useFeatureFlag("b", { columns: 2 }).value.columns];
  // @ts-expect-error The value is a string.
  useFeatureFlag("c", "words").value.toFixed();
  // @ts-expect-error The event does not exist.
  useFeatureFlag("d").track("hover");
  // @ts-expect-error The token is missing.
  return <BanderaProvider url="/" environment="acme/production">{values}</BanderaProvider>;
}
