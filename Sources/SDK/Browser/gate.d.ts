import type { Client } from "./bandera.js";

/**
 * Defines the element `<feature-gate feature="…">` for a client. Does nothing on a server.
 *
 * A name can be defined only once in a page: give a second client another `name`.
 */
export function defineFeatureGate(client: Client, name?: string): void;
