// The side bar of the example shop: switches the customer, and shows which customers have a feature.

import { fetchFlags, resolve } from "../sdk/bandera.js";
import { append, customers, features, find, findAll, say, settings } from "./shop-data.js";

/** @typedef {import("../sdk/bandera.js").Client} Client */

const POLL_MILLISECONDS = 500;
const statuses = {
  loading: say("Connecting", "Conectando"),
  ready: say("Live", "En vivo"),
  stale: say("Last known values", "Últimos valores"),
  error: say("Rejected", "Rechazado"),
};
const keys = Object.keys(features);
let selected = keys[0];
/** For each customer, the keys of their features.
 * @type {string[][]} */
let enabled = [];

/** @param {string} text */
export function showProblem(text) {
  Object.assign(find("#problem"), { textContent: text, hidden: !text });
}

/** @param {Client} client */
function render({ state }) {
  const status = find("#status");
  if (status.className !== state.status) Object.assign(status, { className: state.status, textContent: statuses[state.status] });
  showProblem(state.status !== "error" ? "" : say(
    "The cluster rejects this link. Delete .bandera/shop-token and run cluster/up to get a new one.",
    "El clúster rechaza este enlace. Borra .bandera/shop-token y ejecuta cluster/up para obtener otro.",
  ));
  const { variant, reason, errorCode } = resolve(state, selected, null);
  find("#reason").textContent = state.status === "loading" ? "" : errorCode ??
    say(`Variation ${variant}, reason ${reason}`, `Variación ${variant}, motivo ${reason}`);
  find("#panel").setAttribute("href", new URL(`../panel/${settings.environment}/flags/${selected}`, import.meta.url).pathname);
  if (!enabled.length) return;
  findAll("#flags span").forEach((count, index) => {
    count.textContent = `${enabled.filter((own) => own.includes(keys[index])).length} ${say("of", "de")} ${customers.length}`;
  });
  findAll("#customers label").forEach((label, index) => {
    const isOn = label.classList.toggle("on", enabled[index].includes(selected));
    const text = isOn ? say("has the feature", "tiene la función") : say("does not have the feature", "no tiene la función");
    find("input", label).setAttribute("aria-label", `${customers[index].name} ${text}`);
  });
}

/** @param {string} url @returns {Promise<number>} */
async function fetchRevision(url) {
  const response = await fetch(`${url}/api/v1/environments/${settings.environment}/evaluation`, {
    method: "POST",
    headers: { authorization: `Bearer ${settings.token}` },
    body: JSON.stringify({ context: customers[0].context }),
    signal: /** @type {any} */ (AbortSignal).timeout(3000),
  });
  const { revision, stale } = await response.json();
  if (!response.ok || stale) throw new Error(`${url} has no current values`);
  return revision;
}

/** Evaluates all customers whenever the revision advances. A browser has too few connections for a stream each.
 * @param {Client} client */
async function followCustomers(client) {
  for (let node = 0, known = -1; ; await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS))) {
    if (document.hidden || client.status === "error") continue;
    const url = settings.url[node % settings.url.length];
    try {
      const revision = await fetchRevision(url);
      if (revision <= known) continue;
      const answers = await Promise.all(customers.map(({ context }) => fetchFlags({ ...settings, url, context })));
      enabled = answers.map(({ flags }) => flags.filter(({ key, value }) => value === features[key]).map(({ key }) => key));
      known = revision;
      render(client);
    } catch {
      node++;
    }
  }
}

/** @param {Client} client @param {(customer: typeof customers[0]) => void} signIn */
export function startSwitcher(client, signIn) {
  for (const key of keys) {
    append("#flag", "#flags", { code: key }).onchange = () => {
      selected = key;
      render(client);
    };
  }
  for (const customer of customers) {
    append("#customer", "#customers", { i: customer.name[0], span: customer.name }).onchange = () => signIn(customer);
  }
  for (const first of findAll("aside label:first-child input")) first.toggleAttribute("checked");
  client.subscribe(() => render(client));
  render(client);
  followCustomers(client);
}
