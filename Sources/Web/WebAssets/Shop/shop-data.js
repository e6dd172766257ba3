// The fictional customers and products of the example shop, its settings, and helpers for its page.

const link = new URLSearchParams(location.hash.slice(1));
const ports = link.get("ports")?.match(/\d+/g)?.slice(0, 9) ?? [];

/** The link that cluster/up prints has the token, and the ports of the nodes on this host. */
export const settings = {
  url: [...new Set([new URL("..", import.meta.url).href.slice(0, -1), ...ports.map((port) => `${location.protocol}//${location.hostname}:${port}`)])],
  environment: link.get("environment")?.match(/^[\w-]+\/[\w-]+$/)?.[0] ?? "acme/production",
  token: link.get("token") ?? "",
};

export const isSpanish = /^es\b/.test(new URLSearchParams(location.search).get("lang") ?? navigator.language);

/** @param {string} english @param {string} spanish */
export const say = (english, spanish) => (isSpanish ? spanish : english);

/** The flags of the example organization, with the values that turn their features on.
 * @type {Record<string, boolean | string>} */
export const features = { crm_advanced_features: true, bulk_mail: true, new_search: "semantic" };

const paying = [
  { company: "initech", plan: "PREMIUM", region: "CO", role: "ADMIN" },
  { company: "globex", plan: "ENTERPRISE", region: "MX", role: "OWNER" },
  { company: "umbrella", plan: "PREMIUM", region: "AR", role: "ADMIN" },
  { company: "umbrella", plan: "PREMIUM", region: "AR", role: "OWNER" },
  { company: "initech", plan: "PREMIUM", region: "CO", role: "OWNER" },
];
const free = { company: "hooli", plan: "FREE", region: "MX", role: "MEMBER" };

/** Lowercase, without accents.
 * @param {string} text */
export const fold = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** The last two are outside the audience of crm_advanced_features. */
export const customers = [
  "Luis", "Ana", "Diego", "Camila", "Pablo", "Valeria", "Elena", "Lucía", "Javier", "Andrés", "Isabel", "Tomás",
  "Paula", "Emilio", "Sofía", "Renata", "Julia", "Bruno", "Nicolás", "Mateo", "Felipe", "Carmen", "Marta", "Hugo",
].map((name, index, all) => ({
  name,
  context: { targetingKey: fold(name), ...(index < all.length - 2 ? paying[index % paying.length] : free) },
}));

export const products = [
  { name: "Chiapas", price: 24, taste: say("Dark chocolate, almond", "Chocolate amargo, almendra") },
  { name: "Huila", price: 28, taste: say("Fruity, cane sugar", "Frutal, panela") },
  { name: "Antigua", price: 26, taste: say("Milk chocolate, spices", "Chocolate con leche, especias") },
  { name: "Tarrazú", price: 31, taste: say("Floral, fruity, honey", "Floral, frutal, miel") },
];

/** @param {string} selector @param {ParentNode} parent */
export const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/** @param {string} selector */
export const findAll = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** Appends a copy of a template to a list.
 * @param {string} template @param {string} list @param {Record<string, string>} texts by selector */
export function append(template, list, texts) {
  const copy = document.importNode(find("*", /** @type {HTMLTemplateElement} */ (find(template)).content), true);
  for (const [selector, text] of Object.entries(texts)) find(selector, copy).textContent = text;
  return find(list).appendChild(copy);
}
