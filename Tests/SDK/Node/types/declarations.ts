// Fails to compile if the package's declarations differ from its code, or accept calls that they should reject.

import * as edge from "../../../../Sources/SDK/Node/src/edge/index";
import * as index from "../../../../Sources/SDK/Node/src/index";
import * as openfeature from "../../../../Sources/SDK/Node/src/openfeature";
import * as testing from "../../../../Sources/SDK/Node/src/testing";
import type * as Browser from "../../../../Sources/SDK/Browser/bandera";
import type * as Edge from "../../../../Sources/SDK/Node/types/edge";
import type * as Index from "../../../../Sources/SDK/Node/types/index";
import type * as OpenFeature from "../../../../Sources/SDK/Node/types/openfeature";
import type * as Testing from "../../../../Sources/SDK/Node/types/testing";

/** Compiles if the code has all that is declared, with those types, and no other public member. */
declare function declares<Declared>(): <Code extends Declared>(
  code: Code & Record<Exclude<keyof Code, keyof Declared>, never>,
) => void;

declares<typeof Edge>()(edge);
declares<Edge.EdgeClient>()(edge.EdgeClient.prototype);
declares<typeof Index>()(index);
declares<typeof OpenFeature>()(openfeature);
declares<typeof Testing>()(testing);
declares<Index.Client>()(index.Client.prototype);
declares<Index.BanderaError>()(index.BanderaError.prototype);
declares<OpenFeature.BanderaProvider>()(openfeature.BanderaProvider.prototype);
declares<Testing.InMemoryFlags>()(testing.InMemoryFlags.prototype);

export const browserContext: Browser.Context = { targetingKey: 42 };

interface Account {
  targetingKey: bigint;
  joined: Date;
}

export function use(flags: Index.Flags, account: Account): ["light" | "dark", number, Index.JSONValue] {
  const theme: Index.Flag<"light" | "dark"> = { key: "theme", default: "light" };
  flags.on("changed", (event) => event.flags.join()).track("click", account, { flag: theme });
  // @ts-expect-error: the default has the getter's type.
  flags.stringValue("theme", false);
  // @ts-expect-error: a key has no default.
  flags.value("theme");
  // @ts-expect-error: the context lacks an await.
  flags.isEnabled("a", Promise.resolve(account));
  flags.isEnabled("a", new Map([["plan", "PRO"]]));
  // @ts-expect-error: a field is no object.
  flags.isEnabled("a", { company: { id: 1 } });
  // @ts-expect-error: the flag is no Boolean.
  flags.isEnabled(theme);
  flags.isEnabled({ key: "menu", default: false }, { targetingKey: new Date() });
  const measure = flags.middleware((request: { account: Account }) => request.account, {
    isError: ({ status }, request) => status === 429 && request.account.targetingKey > 0,
  });
  measure({ account }, {}, () => "result").toUpperCase();
  // @ts-expect-error: there is no such event.
  flags.on("change", () => {});
  return [flags.details(theme, account).value, flags.details("seats", {}, { default: 5 }).value, flags.details("a").value];
}
